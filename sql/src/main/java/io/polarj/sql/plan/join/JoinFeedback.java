package io.polarj.sql.plan.join;

import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.operator.JoinStage;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Corrections;
import io.polarj.sql.plan.estimate.Feedback;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Feedback} for one join. A join that reads an outer row has none, because its counts
 * differ from run to run. Not thread-safe.
 */
@NullMarked
public final class JoinFeedback {
  private static final double MIN_ROWS = 1e-3;

  private final JoinGraph graph;
  private final Feedback feedback;
  private final boolean runsOnce;
  private final long[] ids;

  public JoinFeedback(LevelPlanner planner, JoinGraph graph) {
    this.graph = graph;
    this.feedback = planner.context().feedback();
    this.runsOnce = planner.context().rewrites() && planner.compilation().outer().isEmpty();
    this.ids = new long[graph.inputs().size()];
  }

  /** {@link Corrections#leastRowCost} if the tree joins a corrected input, and otherwise 0. */
  public static double leastRowCost(Feedback feedback, RelNode rel) {
    Corrections corrections = feedback.corrections();
    if (corrections.isEmpty()) {
      return 0;
    }
    Set<Integer> tables = Subtree.tables(rel).map(feedback::number).collect(Collectors.toSet());
    return tables.size() > 1 && corrections.inputs().anyMatch(id -> tables.contains(firstTable(id)))
        ? corrections.leastRowCost()
        : 0;
  }

  private static int firstTable(long id) {
    return (int) (Math.abs(id) >> 32);
  }

  private boolean applies() {
    return runsOnce && feedback.mayRestart();
  }

  private boolean corrects() {
    return !feedback.corrections().isEmpty() && applies();
  }

  /** An input is known by its tables. One without tables is known by its place in the join. */
  private long id(int position) {
    if (ids[position] == 0) {
      List<PolarTable> own = Subtree.tables(graph.inputs().get(position).rel()).toList();
      long first =
          graph.inputs().stream()
              .skip(own.isEmpty() ? 0 : position)
              .flatMap(input -> Subtree.tables(input.rel()))
              .limit(1)
              .mapToInt(feedback::number)
              .sum();
      ids[position] = own.isEmpty() ? -((first << 32) + position + 1) : (first << 32) + own.size();
    }
    return ids[position];
  }

  private Set<Long> ids(ImmutableBitSet inputs) {
    return inputs.asList().stream().map(this::id).collect(Collectors.toUnmodifiableSet());
  }

  private Set<Long> link(ImmutableBitSet joined, int input) {
    return ids(graph.partners(joined, input).set(input));
  }

  /** The rows of the input that satisfy its own conditions. */
  public double rows(int input, double estimate) {
    return corrects() ? feedback.corrections().rows(id(input), estimate) : estimate;
  }

  /** The counted fraction of the input's rows that join with one row, if there is a count. */
  public OptionalDouble selectivity(ImmutableBitSet joined, int input) {
    return corrects()
        ? feedback.corrections().selectivity(link(joined, input))
        : OptionalDouble.empty();
  }

  /** The counted work of one lookup, or 0. */
  double lookupCost(ImmutableBitSet joined, int input) {
    return corrects() ? feedback.corrections().lookupCost(link(joined, input), id(input)) : 0;
  }

  /** Null if the join's counts are of no use. */
  public @Nullable JoinStage stage(
      ImmutableBitSet joined,
      double leftRows,
      int input,
      double inputRows,
      double rows,
      double lookupCost) {
    if (!applies()) {
      return null;
    }
    feedback.observes();
    return new JoinStage(
        ids(joined),
        Math.max(MIN_ROWS, leftRows),
        id(input),
        Math.max(MIN_ROWS, inputRows),
        link(joined, input),
        Math.max(MIN_ROWS, rows),
        lookupCost);
  }
}
