package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.expr.function.Numbers;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** SUM and AVG of integers and decimals. What does not fit into a long is added as a BigDecimal. */
@NullMarked
final class ExactSums implements GroupStates {
  private static final long BIG_DECIMAL_BYTES = 128;

  private final ColumnType type;
  private final boolean average;
  private long[] counts = {};
  private long[] sums = {};

  /** The form of {@link #sums}: that of the first batch with values. */
  private Form.@Nullable Decimal form;

  private final Map<Integer, BigDecimal> rests = new HashMap<>();

  /** The groups that have had a value of that form, whose decimals their sums therefore have. */
  private final BitSet inCommonForm = new BitSet();

  private final Allocation restMemory;

  ExactSums(ColumnType type, boolean average, Allocation restMemory) {
    this.restMemory = restMemory;
    this.type = type;
    this.average = average;
  }

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    Vector values = arguments.getFirst();
    Form.Decimal own = primitiveForm(values);
    worker.keep((long) (Long.BYTES + Integer.BYTES) * groups.count());
    int[] ownCounts = new int[groups.count()];
    long[] ownSums = new long[groups.count()];
    if (own == null || !add(values.numbers(), groups.ids(), ownSums, ownCounts)) {
      return reduceBoxed(values, groups, worker);
    }
    return into -> {
      for (int group = 0; group < ownSums.length; group++) {
        if (ownCounts[group] > 0) {
          counts[into[group]] += ownCounts[group];
          merge(into[group], ownSums[group], own);
        }
      }
    };
  }

  private Form.@Nullable Decimal primitiveForm(Vector values) {
    if (values.form() == Form.Plain.INTEGER) {
      return MySqlTypes.isUnsigned64(type) && values.min() < 0 ? null : new Form.Decimal(0, 0);
    }
    return values.form() instanceof Form.Decimal decimal ? decimal : null;
  }

  /** Returns false after an overflow. */
  private static boolean add(long[] numbers, int[] groups, long[] sums, int[] counts) {
    long overflows = 0;
    for (int row = 0; row < numbers.length; row++) {
      long number = numbers[row];
      if (number != Vector.NULL) {
        int group = groups[row];
        long sum = sums[group] + number;
        overflows |= (sums[group] ^ sum) & (number ^ sum);
        sums[group] = sum;
        counts[group]++;
      }
    }
    return overflows >= 0;
  }

  private void merge(int group, long number, Form.Decimal own) {
    form = form == null ? own : form;
    long sum = sums[group] + number;
    if (own.equals(form) && ((sums[group] ^ sum) & (number ^ sum)) >= 0 && sum != Vector.NULL) {
      sums[group] = sum;
      inCommonForm.set(group);
    } else {
      addRest(group, own.box(number));
    }
  }

  private void addRest(int group, BigDecimal number) {
    if (!rests.containsKey(group)) {
      restMemory.add(BIG_DECIMAL_BYTES);
    }
    rests.merge(group, number, BigDecimal::add);
  }

  private Partial reduceBoxed(Vector values, Groups groups, Worker worker) {
    worker.keep(BIG_DECIMAL_BYTES * groups.count());
    int[] ownCounts = new int[groups.count()];
    BigDecimal[] ownSums = new BigDecimal[groups.count()];
    Arrays.fill(ownSums, BigDecimal.ZERO);
    for (int row = 0; row < values.size(); row++) {
      if (Aggregates.operand(values.get(row), type) instanceof Number number) {
        int group = groups.ids()[row];
        ownSums[group] = ownSums[group].add(Values.decimal(number));
        ownCounts[group]++;
      }
    }
    return into -> {
      for (int group = 0; group < ownSums.length; group++) {
        counts[into[group]] += ownCounts[group];
        addRest(into[group], ownSums[group]);
      }
    };
  }

  @Override
  public long bytesPerGroup() {
    return 2 * Long.BYTES + (average ? BIG_DECIMAL_BYTES / 2 : 0);
  }

  @Override
  public void resize(int groups) {
    counts = Arrays.copyOf(counts, groups);
    sums = Arrays.copyOf(sums, groups);
  }

  @Override
  public Vector results(int groups, Execution context) {
    Form.Decimal common = form == null ? new Form.Decimal(0, 0) : form;
    if (!average && rests.isEmpty()) {
      long[] numbers = new long[groups];
      Arrays.setAll(numbers, group -> counts[group] == 0 ? Vector.NULL : sums[group]);
      return new Vector(numbers, common);
    }
    @Nullable Object[] results = new Object[groups];
    for (int group = 0; group < groups; group++) {
      if (counts[group] > 0) {
        BigDecimal rest = rests.get(group);
        BigDecimal sum =
            rest == null ? common.box(sums[group]) : withPrimitive(rest, group, common);
        results[group] =
            average ? Numbers.divide(sum, BigDecimal.valueOf(counts[group]), context) : sum;
      }
    }
    return Vectors.of(results);
  }

  private BigDecimal withPrimitive(BigDecimal rest, int group, Form.Decimal common) {
    return inCommonForm.get(group) ? rest.add(common.box(sums[group])) : rest;
  }
}
