package io.polarj.sql.plan.join;

import io.polarj.sql.plan.estimate.Planned;
import java.util.function.Supplier;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The first inputs of a join on rows. Its operators are made only if it is chosen.
 *
 * @param singleRow whether the inputs have at most one row, whatever the tables hold
 */
@NullMarked
record PartialJoin(
    ImmutableBitSet joined,
    boolean singleRow,
    int crossProducts,
    double rows,
    double cost,
    Supplier<Planned> builder)
    implements JoinOrder.Prefix {
  private static final double OUTPUT_ROW_COST = 0.1;

  /** {@code share}: the fraction of the input's rows that will be read. */
  static PartialJoin start(int input, boolean singleRow, Planned planned, double share) {
    double rows = Math.max(Math.min(1, planned.rows()), planned.rows() * share);
    return new PartialJoin(
        ImmutableBitSet.of(input), singleRow, 0, rows, planned.cost() * share, () -> planned);
  }

  /** {@code lookup} is null for a hash join. {@code share} is as in {@link #start}. */
  PartialJoin extend(int input, JoinStep step, JoinStep.@Nullable Lookup lookup, double share) {
    double newRows = step.rows(rows) * share;
    return new PartialJoin(
        joined.set(input),
        singleRow && step.matchesAtMostOnce(),
        crossProducts + (singleRow || step.hasKey() ? 0 : 1),
        newRows,
        cost + step.cost(lookup, rows) * share + newRows * OUTPUT_ROW_COST,
        () -> step.build(lookup, this));
  }

  Planned build() {
    return builder.get();
  }
}
