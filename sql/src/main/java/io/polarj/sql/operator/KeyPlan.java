package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.spill.RowSorter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * How an execution finds the ranges of an index to read: values that its first columns equal, and
 * bounds on the column after them. Expressions see the outer row of a join (or none), parameters
 * and outer rows of a subquery.
 */
public final class KeyPlan {
  /**
   * An operand that is converted for its comparison with a column. With {@code list}, it gives the
   * rows of a subquery, and all other equalities have one value.
   */
  public record Value(Expr expr, KeyConversion conversion, boolean list) {
    public static final Value NULL = new Value((row, context) -> null, null, false);
  }

  /**
   * A column that equals one of some values. {@code nullSafe}: NULL equals NULL ({@code <=>}, IS
   * NULL).
   */
  public record Equality(
      ColumnType column, IndexColumn part, List<Value> values, boolean nullSafe) {
    public Equality {
      values = List.copyOf(values);
    }
  }

  /** A bound on a column. */
  public record Bound(Value value, boolean inclusive) {}

  private final List<Equality> equalities;
  private final Bound low;
  private final Bound high;
  private final boolean notNull;
  private final boolean single;
  private final boolean hasList;

  /** {@code notNull}: the column after the equalities is not NULL, for want of a low bound. */
  public KeyPlan(List<Equality> equalities, Bound low, Bound high, boolean notNull) {
    this.equalities = List.copyOf(equalities);
    this.low = low;
    this.high = high;
    this.notNull = notNull;
    this.hasList = equalities.stream().anyMatch(KeyPlan::isList);
    this.single =
        equalities.stream().allMatch(e -> e.values().size() == 1 && !e.values().getFirst().list());
  }

  private static boolean isList(Equality equality) {
    return equality.values().getFirst().list();
  }

  public List<Equality> equalities() {
    return equalities;
  }

  public boolean bounded() {
    return low != null || high != null;
  }

  /** Whether there is at most one range. */
  public boolean single() {
    return single;
  }

  /** The values of a whole key of a unique index, or null when nothing can equal it. */
  Object[] point(Object[] outer, Execution execution) {
    Object[] key = new Object[equalities.size()];
    for (int i = 0; i < key.length; i++) {
      Object converted = onlyValue(equalities.get(i), outer, execution);
      if (converted == null || converted == KeyConversion.NOTHING) {
        return null;
      }
      key[i] = converted;
    }
    return key;
  }

  /** The ranges in the order of the scan, without overlaps. */
  KeyRanges open(Object[] outer, Execution execution, boolean reverse) {
    if (hasList) {
      return new SubQueryRanges(outer, execution, reverse);
    }
    List<KeyRange> ranges = ranges(outer, execution);
    return KeyRanges.of(reverse ? ranges.reversed() : ranges);
  }

  /** The ranges of a plan without a list, in index order; empty when nothing can match. */
  public List<KeyRange> ranges(Object[] outer, Execution execution) {
    if (single) {
      Object[] prefix = new Object[equalities.size()];
      for (int i = 0; i < prefix.length; i++) {
        Object value = onlyValue(equalities.get(i), outer, execution);
        if (value == KeyConversion.NOTHING) {
          return List.of();
        }
        if (value == KeyConversion.ANYTHING) {
          return List.of(startingWith(Arrays.copyOf(prefix, i)));
        }
        prefix[i] = value;
      }
      KeyRange range = bounded(prefix, outer, execution);
      return range == null ? List.of() : List.of(range);
    }
    List<Object[]> prefixes = List.<Object[]>of(Execution.NO_ROW);
    for (Equality equality : equalities) {
      List<Object> values = distinctValues(equality, outer, execution);
      if (values == null) {
        return prefixes.stream().map(KeyPlan::startingWith).toList();
      }
      List<Object[]> longer = new ArrayList<>();
      for (Object[] prefix : prefixes) {
        for (Object value : values) {
          Object[] key = Arrays.copyOf(prefix, prefix.length + 1);
          key[prefix.length] = value;
          longer.add(key);
        }
      }
      prefixes = longer;
    }
    List<KeyRange> ranges = new ArrayList<>(prefixes.size());
    for (Object[] prefix : prefixes) {
      KeyRange range = bounded(prefix, outer, execution);
      if (range != null) {
        ranges.add(range);
      }
    }
    return ranges;
  }

  private static Object onlyValue(Equality equality, Object[] outer, Execution execution) {
    Value source = equality.values().getFirst();
    return converted(equality, source, source.expr().eval(outer, execution), execution);
  }

  private static Object converted(
      Equality equality, Value source, Object given, Execution execution) {
    if (given == null) {
      return equality.nullSafe() ? null : KeyConversion.NOTHING;
    }
    return source.conversion().equal(given, equality.part().prefixLength(), execution);
  }

  /** Null when any value may match. */
  private static List<Object> distinctValues(
      Equality equality, Object[] outer, Execution execution) {
    List<Object> values = new ArrayList<>();
    for (Value source : equality.values()) {
      Object value = converted(equality, source, source.expr().eval(outer, execution), execution);
      if (value == KeyConversion.ANYTHING) {
        return null;
      }
      if (value != KeyConversion.NOTHING) {
        values.add(value);
      }
    }
    ValueOrder order = ValueOrder.of(equality.column());
    values.sort(order);
    List<Object> distinct = new ArrayList<>(values.size());
    for (Object value : values) {
      if (distinct.isEmpty() || order.compare(distinct.getLast(), value) != 0) {
        distinct.add(value);
      }
    }
    return equality.part().descending() ? distinct.reversed() : distinct;
  }

  private KeyRange bounded(Object[] prefix, Object[] outer, Execution execution) {
    Object[] lowKey = prefix.length == 0 ? null : prefix;
    Object[] highKey = lowKey;
    boolean lowInclusive = true;
    boolean highInclusive = true;
    if (low != null) {
      Object given = low.value().expr().eval(outer, execution);
      if (given == null) {
        return null;
      }
      KeyConversion.Limit limit =
          low.value().conversion().limit(given, low.inclusive(), true, execution);
      if (limit == KeyConversion.NONE_MATCHES) {
        return null;
      }
      if (limit != KeyConversion.UNBOUNDED) {
        lowKey = append(prefix, limit.value());
        lowInclusive = limit.inclusive();
      }
    }
    if (high != null) {
      Object given = high.value().expr().eval(outer, execution);
      if (given == null) {
        return null;
      }
      KeyConversion.Limit limit =
          high.value().conversion().limit(given, high.inclusive(), false, execution);
      if (limit == KeyConversion.NONE_MATCHES) {
        return null;
      }
      if (limit != KeyConversion.UNBOUNDED) {
        highKey = append(prefix, limit.value());
        highInclusive = limit.inclusive();
      }
    }
    if ((notNull || bounded()) && lowKey == (prefix.length == 0 ? null : prefix)) {
      lowKey = append(prefix, null);
      lowInclusive = false;
    }
    return lowKey == null && highKey == null
        ? KeyRange.ALL
        : new KeyRange(lowKey, lowInclusive, highKey, highInclusive);
  }

  private static Object[] append(Object[] prefix, Object value) {
    Object[] key = Arrays.copyOf(prefix, prefix.length + 1);
    key[prefix.length] = value;
    return key;
  }

  private static KeyRange startingWith(Object[] prefix) {
    return prefix.length == 0 ? KeyRange.ALL : new KeyRange(prefix, true, prefix, true);
  }

  /** One range for each distinct value of a subquery, whose rows may not fit in memory. */
  private final class SubQueryRanges implements KeyRanges {
    private final Object[] outer;
    private final Execution execution;
    private final List<Object> prefix = new ArrayList<>();
    private int listColumn = -1;
    private ValueOrder order;
    private RowSorter sorter;
    private Iterator<Object[]> values = Collections.emptyIterator();
    private Object[] previous;

    SubQueryRanges(Object[] outer, Execution execution, boolean reverse) {
      this.outer = outer;
      this.execution = execution;
      for (Equality equality : equalities) {
        Object value =
            isList(equality) ? sort(equality, reverse) : onlyValue(equality, outer, execution);
        if (value == KeyConversion.NOTHING) {
          return;
        }
        if (value == KeyConversion.ANYTHING) {
          break;
        }
        listColumn = isList(equality) ? prefix.size() : listColumn;
        prefix.add(value);
      }
      // If any value may match the list, a single range covers the columns before it.
      values = listColumn < 0 ? List.<Object[]>of(Execution.NO_ROW).iterator() : sorter.sorted();
    }

    /** Returns ANYTHING if any value may match, else a placeholder. */
    private Object sort(Equality equality, boolean reverse) {
      order = ValueOrder.of(equality.column());
      boolean[] descending = {equality.part().descending() != reverse};
      sorter =
          new RowSorter(
              execution.memory(), new RowOrder(new int[1], new ValueOrder[] {order}, descending));
      Value source = equality.values().getFirst();
      RowBuffer rows = (RowBuffer) source.expr().eval(outer, execution);
      for (int i = 0; i < rows.size(); i++) {
        Object value = converted(equality, source, rows.get(i)[0], execution);
        if (value == KeyConversion.ANYTHING) {
          return value;
        }
        if (value != KeyConversion.NOTHING) {
          sorter.add(new Object[] {value});
        }
      }
      return null;
    }

    @Override
    public KeyRange next() {
      while (values.hasNext()) {
        execution.tick();
        Object[] value = values.next();
        if (previous != null && order.compare(previous[0], value[0]) == 0) {
          continue;
        }
        previous = value;
        Object[] key = prefix.toArray();
        if (listColumn >= 0) {
          key[listColumn] = value[0];
        }
        KeyRange range =
            key.length < equalities.size() ? startingWith(key) : bounded(key, outer, execution);
        if (range != null) {
          return range;
        }
      }
      return null;
    }

    @Override
    public void close() {
      if (sorter != null) {
        sorter.close();
      }
    }
  }
}
