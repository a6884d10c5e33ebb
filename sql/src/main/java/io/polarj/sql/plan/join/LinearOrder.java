package io.polarj.sql.plan.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleBiFunction;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Completes a join order in quadratic time, in the manner of Ibaraki and Kameda. It spans the join
 * graph with a tree of its most selective links, and orders the tree so that the sum of the
 * intermediate results is least. Unlike a greedy choice, it takes a join that multiplies the rows
 * early if a selective one lies behind it. Single-use.
 */
@NullMarked
final class LinearOrder {
  private static final int START = -1;

  /** Inputs that follow each other, with their rows and their cost for each row before them. */
  private static final class Chain {
    final List<Integer> inputs = new ArrayList<>();
    double growth = 1;
    double cost;

    double rank() {
      return (growth - 1) / cost;
    }

    void append(Chain next) {
      inputs.addAll(next.inputs);
      cost += growth * next.cost;
      growth *= next.growth;
    }
  }

  private final JoinGraph graph;
  private final ImmutableBitSet searched;
  private final ImmutableBitSet start;

  /** By input, the one that it must follow in the tree. */
  private final int[] parents;

  LinearOrder(JoinGraph graph, ImmutableBitSet searched, ImmutableBitSet start) {
    this.graph = graph;
    this.searched = searched;
    this.start = start;
    this.parents = new int[graph.inputs().size()];
    Arrays.fill(parents, START);
  }

  /** The searched inputs after the start. See {@link JoinOrder.Model#growth}. */
  List<Integer> inputs(ToDoubleBiFunction<ImmutableBitSet, Integer> growth) {
    List<Chain> chains = span(growth);
    Chain[] chainOf = new Chain[parents.length];
    chains.forEach(chain -> chainOf[chain.inputs.getFirst()] = chain);
    Chain all = new Chain();
    while (!chains.isEmpty()) {
      // Nothing is better placed right after its parent than the chain with the lowest rank.
      Chain next = Collections.min(chains, Comparator.comparingDouble(Chain::rank));
      chains.remove(next);
      int parent = parents[next.inputs.getFirst()];
      Chain before = parent == START ? all : chainOf[parent];
      before.append(next);
      next.inputs.forEach(input -> chainOf[input] = before);
    }
    return permitted(all.inputs);
  }

  /** Sets the parents, and returns a chain for each input. */
  private List<Chain> span(ToDoubleBiFunction<ImmutableBitSet, Integer> growth) {
    List<Chain> chains = new ArrayList<>();
    double[] growths = new double[parents.length];
    Arrays.fill(growths, Double.NaN);
    ImmutableBitSet joined = start;
    while (!joined.contains(searched)) {
      int next = START;
      for (int input : candidates(joined)) {
        if (Double.isNaN(growths[input])) {
          growths[input] = growth.applyAsDouble(joined, input);
        }
        next = next == START || growths[input] < growths[next] ? input : next;
      }
      Chain chain = new Chain();
      chain.inputs.add(next);
      chain.growth = growths[next];
      chain.cost = 1 + growths[next];
      chains.add(chain);
      joined = joined.set(next);
      for (int input : graph.linked(next).except(joined)) {
        parents[input] = next;
        growths[input] = Double.NaN;
      }
    }
    return chains;
  }

  /** The inputs that may come next. Those without a link to the joined ones are the last resort. */
  private List<Integer> candidates(ImmutableBitSet joined) {
    List<Integer> linked = new ArrayList<>();
    List<Integer> others = new ArrayList<>();
    for (int input : searched) {
      if (graph.mayFollow(joined, input)) {
        (graph.linked(input).intersects(joined) ? linked : others).add(input);
      }
    }
    return linked.isEmpty() ? others : linked;
  }

  /** Delays each input until outer joins and hints allow it, and until its parent is there. */
  private List<Integer> permitted(List<Integer> wanted) {
    List<Integer> order = new ArrayList<>();
    ImmutableBitSet joined = start;
    while (!wanted.isEmpty()) {
      int at = 0;
      while (!isReady(wanted.get(at), joined)) {
        at++;
      }
      order.add(wanted.remove(/* index */ at));
      joined = joined.set(order.getLast());
    }
    return order;
  }

  private boolean isReady(int input, ImmutableBitSet joined) {
    return graph.mayFollow(joined, input)
        && (parents[input] == START || joined.get(parents[input]));
  }
}
