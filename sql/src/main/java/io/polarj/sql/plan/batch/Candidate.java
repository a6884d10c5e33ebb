package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.BatchProject;
import io.polarj.sql.batch.pipeline.BatchOperator;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * A way to compute rows as batches. Its operators are made only if it is chosen, and only then is
 * it known which fields are needed.
 *
 * @param cost in the row planner's unit: one row of a table scan
 */
@NullMarked
record Candidate(
    double rows, double cost, int width, Function<ImmutableBitSet, BatchOperator> builder) {
  /** Filtering, computing or probing with one row of a batch. */
  static final double STEP_COST = 0.02;

  /** Keeping one row or group in memory. */
  static final double KEEP_COST = 0.15;

  /** Converting between a row and its place in a batch. */
  static final double BOXING_COST = 0.5;

  BatchOperator build(ImmutableBitSet needed) {
    return builder.apply(needed);
  }

  /** The same rows with their fields at an offset in a wider row. */
  Candidate placed(int offset, int newWidth) {
    int[] from =
        IntStream.range(-offset, newWidth - offset)
            .map(field -> field >= 0 && field < width ? field : -1)
            .toArray();
    return new Candidate(
        rows,
        cost,
        newWidth,
        needed -> new BatchProject(build(needed.shift(-offset)), from, Map.of()));
  }
}
