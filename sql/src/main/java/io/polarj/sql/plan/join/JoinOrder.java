package io.polarj.sql.plan.join;

import io.polarj.sql.plan.estimate.Planned;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Searches the left-deep orders of a join: all of them, by dynamic programming, for up to {@link
 * #EXHAUSTIVE} significant inputs, and otherwise by adding the cheapest next input. An order with
 * fewer cross products always wins, because an estimate of one row can be wrong by any factor.
 */
final class JoinOrder {
  private static final int EXHAUSTIVE = 8;

  /** MySQL's limit. In a larger join, each greedy step compares only a few inputs. */
  private static final int FULLY_GREEDY = 61;

  private static final int FEW_CANDIDATES = 8;
  private static final double OUTPUT_ROW_COST = 0.1;

  /**
   * The first inputs of an order. Its operators are made only if it is chosen. {@code singleRow}:
   * whether they have at most one row, whatever the tables hold.
   */
  record Partial(
      ImmutableBitSet joined,
      boolean singleRow,
      int crossProducts,
      double rows,
      double cost,
      Supplier<Planned> builder) {
    static final Comparator<Partial> BEST_FIRST =
        Comparator.comparingInt(Partial::crossProducts).thenComparingDouble(Partial::cost);

    /** {@code share}: the fraction of the input's rows that will be read. */
    static Partial start(int input, boolean singleRow, Planned planned, double share) {
      double rows = Math.max(Math.min(1, planned.rows()), planned.rows() * share);
      return new Partial(
          ImmutableBitSet.of(input), singleRow, 0, rows, planned.cost() * share, () -> planned);
    }

    /** {@code lookup} is null for a hash join. {@code share} is as in {@link #start}. */
    Partial extend(int input, JoinStep step, JoinStep.Lookup lookup, double share) {
      double newRows = step.rows(rows) * share;
      return new Partial(
          joined.set(input),
          singleRow && step.matchesAtMostOnce(),
          crossProducts + (singleRow || step.hasKey() ? 0 : 1),
          newRows,
          cost + step.cost(lookup, rows) * share + newRows * OUTPUT_ROW_COST,
          () -> step.build(lookup, build()));
    }

    Planned build() {
      return builder.get();
    }
  }

  private final JoinPlanner joins;
  private final JoinGraph graph;
  private final ImmutableBitSet significant;

  JoinOrder(JoinPlanner joins) {
    this.joins = joins;
    this.graph = joins.graph();
    this.significant = graph.significantInputs();
  }

  /** The cheapest complete order with one of these beginnings, or null if there is none. */
  Partial cheapest(List<Partial> starts) {
    if (starts.isEmpty()) {
      return null;
    }
    Partial partial =
        significant.cardinality() <= EXHAUSTIVE
            ? exhaustive(starts)
            : greedy(Collections.min(starts, Comparator.comparingDouble(Partial::rows)));
    ImmutableBitSet all = ImmutableBitSet.range(graph.inputs().size());
    while (!partial.joined().equals(all)) {
      partial = extensions(partial, all).findFirst().orElseThrow();
    }
    return partial;
  }

  private Stream<Partial> extensions(Partial partial, ImmutableBitSet candidates) {
    return candidates.asList().stream()
        .filter(input -> graph.mayFollow(partial.joined(), input))
        .map(input -> {
          JoinStep step = joins.step(input, partial.joined());
          return partial.extend(input, step, step.choose(partial.rows()), 1);
        });
  }

  private Partial exhaustive(List<Partial> starts) {
    NavigableMap<ImmutableBitSet, Partial> best =
        new TreeMap<>(
            Comparator.comparingInt(ImmutableBitSet::cardinality)
                .thenComparing(Comparator.naturalOrder()));
    Consumer<Partial> offer =
        partial ->
            best.merge(
                partial.joined().intersect(significant),
                partial,
                (old, found) -> Partial.BEST_FIRST.compare(found, old) < 0 ? found : old);
    starts.forEach(offer);
    while (!best.firstKey().equals(significant)) {
      extensions(best.pollFirstEntry().getValue(), significant).forEach(offer);
    }
    return best.get(significant);
  }

  /** Inputs that share a condition with the joined ones are preferred. */
  private ImmutableBitSet greedyCandidates(ImmutableBitSet joined) {
    if (significant.cardinality() <= FULLY_GREEDY) {
      return significant;
    }
    return ImmutableBitSet.of(
        significant.asList().stream()
            .filter(input -> graph.mayFollow(joined, input))
            .sorted(Comparator.comparing(input -> !graph.neighbors(input).intersects(joined)))
            .limit(FEW_CANDIDATES)
            .toList());
  }

  private Partial greedy(Partial start) {
    Partial partial = start;
    while (!partial.joined().contains(significant)) {
      partial =
          extensions(partial, greedyCandidates(partial.joined()))
              .min(Partial.BEST_FIRST)
              .orElseThrow();
    }
    return partial;
  }
}
