package io.polarj.engine.table;

import io.polarj.engine.api.NearestQuery;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.NullMarked;

/**
 * The nearest rows that a search has found, which decide how far it continues. Not thread-safe.
 *
 * <p>No fixed number of cells suits every table, query and filter. A search therefore continues for
 * a multiple of the cells that it needed for its hits.
 */
@NullMarked
final class NearestHits {
  /** {@code rank} is the position of the row's cell in the search, from 1. */
  record Hit(double cost, int rank) {}

  /** Of this many hits, the one from the farthest cell does not extend the search. */
  private static final int HITS_PER_OUTLIER = 20;

  private final long count;
  private final int effort;
  private final PriorityQueue<Hit> farthestFirst =
      new PriorityQueue<>(Comparator.comparingDouble(Hit::cost).reversed());
  private double limit = Double.POSITIVE_INFINITY;

  NearestHits(long count, int effort) {
    this.count = count;
    this.effort = effort;
  }

  void add(Hit hit) {
    if (hit.cost() < limit) {
      farthestFirst.add(hit);
      if (farthestFirst.size() > count) {
        farthestFirst.remove();
      }
      if (farthestFirst.size() == count) {
        limit = farthestFirst.element().cost();
      }
    }
  }

  /** A row with a higher cost is not among the nearest. */
  double limit() {
    return limit;
  }

  /** The number of cells that the search should have read, now that it has read some. */
  int wantedCells(int read) {
    if (effort == NearestQuery.MAX_EFFORT) {
      return Integer.MAX_VALUE;
    }
    if (farthestFirst.size() < count) {
      return Math.max(effort, 2 * read);
    }
    int[] ranks = farthestFirst.stream().mapToInt(Hit::rank).sorted().toArray();
    int needed = ranks[ranks.length - 1 - ranks.length / HITS_PER_OUTLIER];
    return effort + (int) (needed * Math.min(2, 1 + effort / 10.0));
  }

  /** The margin for the errors of estimates, in standard deviations. */
  double deviations() {
    return effort == NearestQuery.MAX_EFFORT ? Double.POSITIVE_INFINITY : 1 + Math.log(effort) / 3;
  }
}
