package io.polarj.sql.plan.join;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Searches the orders of a join, for rows and for batches. Dynamic programming adds one input at a
 * time, and keeps as many sets of each size as a fixed budget allows: all of them in a small join,
 * and fewer as the join grows. If it cannot keep all, it only has to beat the {@link LinearOrder}s.
 *
 * <p>An order with fewer cross products always wins, because an estimate of one row can be wrong by
 * any factor.
 */
@NullMarked
public final class JoinOrder<P extends JoinOrder.Prefix> {
  /** The most joins of a prefix and an input that each of the two searches costs. */
  private static final int BUDGET = 12_288;

  /** The first inputs of an order. */
  public interface Prefix {
    ImmutableBitSet joined();

    int crossProducts();

    double cost();
  }

  /** The costs of the joins on rows, or of those on batches. */
  public interface Model<P> {
    P extend(P prefix, int input);

    /** The factor by which the input multiplies the rows. */
    double growth(ImmutableBitSet joined, int input);

    /** A guess of what the input will add to the cost, to compare prefixes of different inputs. */
    double laterCost(P prefix, int input);
  }

  private record Ranked<P extends Prefix>(P prefix, double cost) {}

  private final Comparator<P> bestFirst =
      Comparator.<P>comparingInt(Prefix::crossProducts).thenComparingDouble(Prefix::cost);
  private final JoinGraph graph;
  private final Model<P> model;
  private final ImmutableBitSet searched;

  /** The inputs that are not {@code searched} come last. */
  public JoinOrder(JoinGraph graph, Model<P> model, ImmutableBitSet searched) {
    this.graph = graph;
    this.model = model;
    this.searched = searched;
  }

  /** The cheapest complete order with one of these beginnings, or null if there is none. */
  public @Nullable P cheapest(List<P> starts) {
    int size = searched.cardinality();
    int width = BUDGET / (size * size);
    P best = search(starts, width, setsOfMiddleSize(size) > width ? linear(starts) : null);
    while (best != null && best.joined().cardinality() < graph.inputs().size()) {
      int next = 0;
      while (!graph.mayFollow(best.joined(), next)) {
        next++;
      }
      best = model.extend(best, next);
    }
    return best;
  }

  private static double setsOfMiddleSize(int size) {
    double sets = 1;
    for (int i = 0; i < size / 2; i++) {
      sets = sets * (size - i) / (i + 1);
    }
    return sets;
  }

  private boolean beats(P prefix, @Nullable P bound) {
    return bound == null || bestFirst.compare(prefix, bound) < 0;
  }

  private @Nullable P linear(List<P> starts) {
    P best = null;
    for (P start : mostPromising(starts, BUDGET / searched.cardinality())) {
      if (beats(start, best)) {
        P prefix = start;
        for (int input : new LinearOrder(graph, searched, start.joined()).inputs(model::growth)) {
          prefix = model.extend(prefix, input);
          if (!beats(prefix, best)) {
            break;
          }
        }
        best = beats(prefix, best) ? prefix : best;
      }
    }
    return best;
  }

  /** Returns {@code bound}, which is a complete order, unless it finds a better one. */
  private @Nullable P search(List<P> starts, int width, @Nullable P bound) {
    List<Map<ImmutableBitSet, P>> bySize = new ArrayList<>();
    for (int size = 0; size <= searched.cardinality(); size++) {
      bySize.add(new TreeMap<>());
    }
    starts.forEach(start -> offer(start, bound, bySize));
    for (Map<ImmutableBitSet, P> prefixes : bySize.subList(0, searched.cardinality())) {
      for (P prefix : mostPromising(prefixes.values(), width)) {
        for (int input : searched) {
          if (graph.mayFollow(prefix.joined(), input)) {
            offer(model.extend(prefix, input), bound, bySize);
          }
        }
      }
      prefixes.clear();
    }
    P found = bySize.getLast().get(searched);
    return found != null ? found : bound;
  }

  private void offer(P prefix, @Nullable P bound, List<Map<ImmutableBitSet, P>> bySize) {
    if (beats(prefix, bound)) {
      ImmutableBitSet set = prefix.joined().intersect(searched);
      bySize.get(set.cardinality()).merge(set, prefix, BinaryOperator.minBy(bestFirst));
    }
  }

  private Collection<P> mostPromising(Collection<P> prefixes, int count) {
    if (prefixes.size() <= count) {
      return prefixes;
    }
    return prefixes.stream()
        .map(prefix -> new Ranked<>(prefix, prefix.cost() + laterCost(prefix)))
        .sorted(
            Comparator.<Ranked<P>>comparingInt(ranked -> ranked.prefix.crossProducts())
                .thenComparingDouble(Ranked::cost))
        .limit(count)
        .map(Ranked::prefix)
        .toList();
  }

  private double laterCost(P prefix) {
    double cost = 0;
    for (int input : searched.except(prefix.joined())) {
      cost += model.laterCost(prefix, input);
    }
    return cost;
  }
}
