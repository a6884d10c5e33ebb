package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.sql.expr.Expr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * How an execution finds the ranges of an index to read: values that its first columns equal, and
 * bounds on the column after them. Expressions see the outer row of a join (or none), parameters
 * and outer rows of a subquery.
 */
public final class KeyPlan {
  /** An operand that is converted for its comparison with a column, or a {@code list} of them. */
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

  /** {@code notNull}: the column after the equalities is not NULL, for want of a low bound. */
  public KeyPlan(List<Equality> equalities, Bound low, Bound high, boolean notNull) {
    this.equalities = List.copyOf(equalities);
    this.low = low;
    this.high = high;
    this.notNull = notNull;
    this.single =
        equalities.stream().allMatch(e -> e.values().size() == 1 && !e.values().getFirst().list());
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

  /** The ranges in index order, without overlaps; empty when nothing can match. */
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
      Object result = source.expr().eval(outer, execution);
      for (Object given : source.list() ? (List<?>) result : Collections.singleton(result)) {
        Object value = converted(equality, source, given, execution);
        if (value == KeyConversion.ANYTHING) {
          return null;
        }
        if (value != KeyConversion.NOTHING) {
          values.add(value);
        }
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
}
