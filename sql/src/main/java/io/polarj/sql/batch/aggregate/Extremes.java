package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * MIN or MAX of numbers and dates. After the first batch that has another form, or whose numbers
 * are out of order, row accumulators continue.
 */
@NullMarked
final class Extremes implements GroupStates {
  private final ColumnType type;
  private final int sign;
  private final Accumulators boxed;
  private final Allocation boxedMemory;
  private long[] best = {};
  private @Nullable Form form;
  private boolean usesBoxed;

  Extremes(ColumnType type, int sign, Accumulators boxed, Allocation boxedMemory) {
    this.boxedMemory = boxedMemory;
    this.type = type;
    this.sign = sign;
    this.boxed = boxed;
  }

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    Vector values = arguments.getFirst();
    LongBinaryOperator order = values.order(type);
    if (order == null) {
      Partial partial = boxed.reduce(arguments, groups, worker);
      return into -> {
        switchToBoxed();
        partial.mergeInto(into);
      };
    }
    worker.keep((long) Long.BYTES * groups.count());
    long[] own = new long[groups.count()];
    Arrays.fill(own, Vector.NULL);
    offer(values.numbers(), groups.ids(), order, own);
    Vector extremes = new Vector(own, values.form());
    return into -> merge(extremes, into, order);
  }

  private void offer(long[] numbers, int[] groups, LongBinaryOperator order, long[] extremes) {
    for (int i = 0; i < numbers.length; i++) {
      long known = extremes[groups[i]];
      if (numbers[i] != Vector.NULL
          && (known == Vector.NULL || order.applyAsLong(numbers[i], known) * sign > 0)) {
        extremes[groups[i]] = numbers[i];
      }
    }
  }

  private void merge(Vector extremes, int[] into, LongBinaryOperator order) {
    if (extremes.isAllNull()) {
      return;
    }
    form = form == null ? extremes.form() : form;
    if (usesBoxed || !extremes.form().equals(form)) {
      switchToBoxed();
      boxed.add(List.of(extremes), group -> into[group]);
    } else {
      offer(extremes.numbers(), into, order, best);
    }
  }

  private void switchToBoxed() {
    if (!usesBoxed) {
      usesBoxed = true;
      boxedMemory.add(boxed.bytesPerGroup() * best.length);
      boxed.resize(best.length);
      boxed.add(List.of(primitive(best.length)), group -> group);
    }
  }

  private Vector primitive(int groups) {
    return new Vector(Arrays.copyOf(best, groups), form == null ? Form.Plain.INTEGER : form);
  }

  @Override
  public long bytesPerGroup() {
    return Long.BYTES + (usesBoxed ? boxed.bytesPerGroup() : 0);
  }

  @Override
  public void resize(int groups) {
    int known = best.length;
    best = Arrays.copyOf(best, groups);
    Arrays.fill(best, known, groups, Vector.NULL);
    if (usesBoxed) {
      boxed.resize(groups);
    }
  }

  @Override
  public Vector results(int groups, Execution context) {
    return usesBoxed ? boxed.results(groups, context) : primitive(groups);
  }
}
