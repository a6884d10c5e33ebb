package io.polarj.platform.spill;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** A stable k-way merge with a tree of losers: log2(k) comparisons per record. */
final class RunMerge<T> implements Iterator<T> {
  private final List<SpillReader> runs;
  private final RecordFormat<T> format;
  private final Comparator<? super T> order;

  /** The next record of each run, or null at its end. */
  private final List<T> heads = new ArrayList<>();

  /** The run that lost at each inner node. Node 1 is the root, and run r is leaf k + r. */
  private final int[] losers;

  private int winner;

  RunMerge(List<SpillReader> runs, RecordFormat<T> format, Comparator<? super T> order) {
    this.runs = runs;
    this.format = format;
    this.order = order;
    this.losers = new int[runs.size()];
    for (int run = 0; run < runs.size(); run++) {
      heads.add(read(run));
    }
    winner = runs.isEmpty() ? -1 : play(1);
  }

  @Override
  public boolean hasNext() {
    return winner >= 0 && heads.get(winner) != null;
  }

  @Override
  public T next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    T smallest = heads.set(winner, read(winner));
    for (int node = (losers.length + winner) >> 1; node > 0; node >>= 1) {
      int other = losers[node];
      if (precedes(other, winner)) {
        losers[node] = winner;
        winner = other;
      }
    }
    return smallest;
  }

  /** Fills the subtree of a node and returns its winner. */
  private int play(int node) {
    if (node >= losers.length) {
      return node - losers.length;
    }
    int left = play(2 * node);
    int right = play(2 * node + 1);
    boolean leftWins = precedes(left, right);
    losers[node] = leftWins ? right : left;
    return leftWins ? left : right;
  }

  private boolean precedes(int run, int other) {
    T a = heads.get(run);
    T b = heads.get(other);
    if (a == null || b == null) {
      return b == null;
    }
    int comparison = order.compare(a, b);
    return comparison != 0 ? comparison < 0 : run < other;
  }

  private T read(int run) {
    SpillReader reader = runs.get(run);
    return reader.hasRemaining() ? format.read(reader) : null;
  }
}
