package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.join.BatchJoin;
import io.polarj.sql.plan.join.EqualityKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Plans one hash join of two candidates, whose fields are disjoint parts of one row. */
@NullMarked
record HashJoins(BatchPlanner planner, int width) {
  /** A probe side this much smaller than the build side is read first, to filter the latter. */
  private static final double PROBE_FIRST_SHARE = 0.5;

  /** {@code fields} are those that the rows fill. */
  record Side(Candidate rows, ImmutableBitSet fields) {}

  /** {@code rows} estimates the result. For NOT IN, the only condition is the equality. */
  Candidate join(
      BatchJoin.Kind kind, Side probe, Side build, List<RexNode> conditions, double rows) {
    return join(kind, probe, build, conditions, rows, () -> null);
  }

  Candidate join(
      BatchJoin.Kind kind,
      Side probe,
      Side build,
      List<RexNode> conditions,
      double rows,
      Supplier<BatchJoin.@Nullable Observed> observed) {
    List<EqualityKey> keys = new ArrayList<>();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode condition : conditions) {
      EqualityKey key = key(condition, probe.fields, build.fields);
      if (key != null) {
        keys.add(key);
      } else {
        rest.add(condition);
      }
    }
    double probeRows = probe.rows.rows();
    double buildRows = build.rows.rows();
    boolean probeFirst =
        kind != BatchJoin.Kind.INNER
            && kind != BatchJoin.Kind.NOT_IN
            && !keys.isEmpty()
            && probeRows < buildRows * PROBE_FIRST_SHARE;
    double kept = probeFirst ? probeRows + Math.min(buildRows, 10 * probeRows) : buildRows;
    double pairs = keys.isEmpty() ? probeRows * buildRows : rows;
    return new Candidate(
        rows,
        probe.rows.cost()
            + build.rows.cost()
            + kept * Candidate.KEEP_COST
            + (Math.min(probeRows, 4 * rows) + pairs) * Candidate.STEP_COST,
        width,
        needed -> {
          ImmutableBitSet read = needed.union(planner.level().fields(conditions));
          return new BatchJoin(
              kind,
              input(probe, read, read),
              input(build, read, needed.union(planner.level().fields(rest))),
              keys.stream().map(planner.kernels()::joinKey).toList(),
              planner.kernels().conjunction(rest),
              probeFirst,
              width,
              rows,
              observed.get());
        });
  }

  private static BatchJoin.Input input(Side side, ImmutableBitSet read, ImmutableBitSet kept) {
    return new BatchJoin.Input(
        side.rows.build(read.intersect(side.fields)),
        side.rows.width(),
        kept.intersect(side.fields).toArray());
  }

  @Nullable EqualityKey key(RexNode condition, ImmutableBitSet probe, ImmutableBitSet build) {
    return EqualityKey.of(
        condition, left -> readsOnly(left, probe), right -> readsOnly(right, build));
  }

  private boolean readsOnly(RexNode node, ImmutableBitSet fields) {
    ImmutableBitSet read = planner.level().compilation().references(node).fields();
    return !read.isEmpty() && fields.contains(read);
  }
}
