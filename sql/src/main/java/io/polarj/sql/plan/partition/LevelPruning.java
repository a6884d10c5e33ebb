package io.polarj.sql.plan.partition;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.PartialValue;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.type.MySqlTypes;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the partitions of one level that can hold the rows of a condition. The result may be too
 * large, but is never too small. Immutable.
 */
public final class LevelPruning {
  /** An integer range up to this size is hashed value by value, however few the partitions are. */
  private static final int MIN_LISTED_VALUES = 32;

  /** The days by which February 31 lies past the end of its month. */
  private static final int MAX_EXCESS_DAYS = 3;

  /** The canonical text of the expressions that never decrease as their column grows. */
  private static final Pattern MONOTONIC =
      Pattern.compile("(?:(?:floor|year|to_days|to_seconds|unix_timestamp)\\()*`(?:[^`]|``)+`\\)*");

  private final PartitionFunction function;
  private final KeyPlan ranges;
  private final int width;
  private final ColumnType firstType;
  private final boolean nullable;
  private final boolean monotonic;
  private final boolean readsTables;

  /**
   * {@code ranges} are those of an index on the function's columns; null for all rows. {@code
   * readsTables} is set if their operands run a subquery or a stored function.
   */
  public LevelPruning(
      TableDef table, PartitionFunction function, KeyPlan ranges, boolean readsTables) {
    this.function = function;
    this.ranges = ranges;
    this.readsTables = readsTables;
    width = table.columns().size();
    firstType = table.columns().get(function.columns().getFirst()).type();
    nullable = table.columns().get(function.columns().getFirst()).nullable();
    String expression = function.method().expression();
    monotonic = expression != null && MONOTONIC.matcher(expression).matches();
  }

  int count() {
    return function.count();
  }

  /** An operand that cannot be evaluated excludes nothing. The scan's filter raises its error. */
  BitSet partitions(Object[] outer, EvalContext context) {
    BitSet partitions = new BitSet();
    boolean narrowed = ranges != null;
    try {
      for (KeyRange range : narrowed ? ranges.ranges(outer, context) : List.<KeyRange>of()) {
        narrowed = narrowed && add(range, partitions, context);
      }
    } catch (SqlException e) {
      if (readsTables) {
        throw e; // A deadlock or a lock timeout would not occur again in the filter.
      }
      narrowed = false;
    }
    if (!narrowed) {
      partitions.set(0, count());
    }
    return partitions;
  }

  /** Returns false if the range can reach any partition. */
  private boolean add(KeyRange range, BitSet partitions, EvalContext context) {
    if (isPoint(range)) {
      addValue(range.low(), partitions, context);
      return true;
    }
    boolean hasValues = function.method().kind().hasValues();
    if (hasValues && function.method().expression() == null) {
      function.addOverlapping(range, partitions);
      return true;
    }
    if (function.columns().size() > 1) {
      return false;
    }
    if (nullable && range.low() == null) {
      addValue(new Object[1], partitions, context);
    }
    Object low = end(range.low(), range.lowInclusive(), 1, context);
    Object high = end(range.high(), range.highInclusive(), -1, context);
    if (hasValues && monotonic) {
      addBetween(low, high, isWithinMonth(range), partitions, context);
      return true;
    }
    return low instanceof Long first
        && high instanceof Long last
        && addEach(first, last, partitions, context);
  }

  private boolean isPoint(KeyRange range) {
    return range.low() != null
        && range.low().length == function.columns().size()
        && range.lowInclusive()
        && range.highInclusive()
        && Arrays.deepEquals(range.low(), range.high())
        && !(range.low()[range.low().length - 1] instanceof PartialValue);
  }

  private void addValue(Object[] values, BitSet partitions, EvalContext context) {
    int partition = function.partitionOf(row(values), context);
    if (partition != PartitionFunction.NONE) {
      partitions.set(partition);
    }
  }

  private Object[] row(Object[] values) {
    Object[] row = new Object[width];
    for (int i = 0; i < values.length; i++) {
      row[function.columns().get(i)] = values[i];
    }
    return row;
  }

  /**
   * A value that no row of the range lies beyond, or null. An excluded end moves inward, so that
   * {@code day < '2025-01-01'} leaves out the year 2025. It stays if dates such as 2025-00-00
   * count.
   */
  private Object end(Object[] bound, boolean inclusive, int inward, EvalContext context) {
    Object value = bound == null ? null : bound[0];
    if (inclusive) {
      return value;
    }
    boolean calendar =
        context.settings().sqlMode(SqlMode.NO_ZERO_IN_DATE)
            && !context.settings().sqlMode(SqlMode.ALLOW_INVALID_DATES);
    return switch (value) {
      case Long number
          when number > Long.MIN_VALUE
              && number < Long.MAX_VALUE
              && !(firstType.unsigned() && (number == 0 || number == -1)) ->
          number + inward;
      case LocalDate date when calendar && isOrdinary(date) -> date.plusDays(inward);
      case LocalDateTime time when calendar && isOrdinary(time.toLocalDate()) ->
          time.plus(inward, ChronoUnit.MICROS);
      case null, default -> value;
    };
  }

  private static boolean isOrdinary(LocalDate date) {
    return date.getYear() > 1 && date.getYear() < 9999;
  }

  /** Such a range holds no date with a zero month or day. */
  private static boolean isWithinMonth(KeyRange range) {
    return range.low() != null
        && range.high() != null
        && range.low()[0] instanceof Temporal low
        && range.high()[0] instanceof Temporal high
        && isOrdinary(LocalDate.from(low))
        && YearMonth.from(low).equals(YearMonth.from(high));
  }

  private void addBetween(
      Object low, Object high, boolean withinMonth, BitSet partitions, EvalContext context) {
    // TO_DAYS counts February 31 as a day of March, and so does not keep the order of such dates.
    boolean countsDays = function.method().expression().startsWith("to_");
    Object[] from = countsDays && isPastEndOfMonth(low) ? null : result(low, context);
    Object[] to =
        result(
            countsDays && context.settings().sqlMode(SqlMode.ALLOW_INVALID_DATES)
                ? afterInvalidDates(high)
                : high,
            context);
    function.addOverlapping(
        new KeyRange(from == null ? new Object[1] : from, from != null, to, true), partitions);
    // A function of a zero date can be NULL or 0. That of a date with a zero day can be NULL.
    if (MySqlTypes.hasDate(firstType) && !withinMonth && (from == null || countsDays)) {
      int partition = function.partitionOf(new Object[1]);
      if (partition != PartitionFunction.NONE) {
        partitions.set(partition);
      }
    }
  }

  private static boolean isPastEndOfMonth(Object end) {
    return end instanceof Temporal date
        && DateFields.of(LocalDate.from(date).atStartOfDay()).isPastEndOfMonth();
  }

  /** A date that has at least the day number of every date up to this one, valid or not. */
  private static Object afterInvalidDates(Object end) {
    return switch (end) {
      case LocalDate date when isOrdinary(date) -> date.plusDays(MAX_EXCESS_DAYS);
      case LocalDateTime time when isOrdinary(time.toLocalDate()) -> time.plusDays(MAX_EXCESS_DAYS);
      case null, default -> null;
    };
  }

  /** The function's value at an end, or null if it sets no limit. */
  private Object[] result(Object end, EvalContext context) {
    Object[] values = end == null ? null : function.keys().values(row(new Object[] {end}), context);
    // UNIX_TIMESTAMP is 0 on both sides of its range.
    boolean limits =
        values != null
            && values[0] != null
            && !(firstType.kind() == TypeKind.TIMESTAMP && values[0].equals(0L));
    return limits ? values : null;
  }

  private boolean addEach(long first, long last, BitSet partitions, EvalContext context) {
    long span = last - first;
    if (Long.compareUnsigned(span, Math.max(MIN_LISTED_VALUES, 2 * count())) >= 0) {
      return false;
    }
    for (long i = 0; i <= span; i++) {
      addValue(new Object[] {first + i}, partitions, context);
    }
    return true;
  }
}
