package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A set of index keys, as a decision tree. A node divides the values of one column into segments at
 * its ascending cuts, and the child of a segment restricts the later columns. A column that has no
 * node on a path is unrestricted there. Subtrees are shared. Not thread-safe.
 */
final class KeyTree {
  /** The values between two cuts, of which a null one is the end of the column. */
  record Segment(Cut low, Cut high, boolean point, KeyTree rest) {}

  private static final Cut[] NO_CUTS = {};
  static final KeyTree ALL = new KeyTree(null, NO_CUTS, null);
  static final KeyTree NONE = new KeyTree(null, NO_CUTS, null);

  private final KeyColumn column;
  private final Cut[] cuts;
  private final KeyTree[] children;
  private double rangeCount = -1;

  private KeyTree(KeyColumn column, Cut[] cuts, KeyTree[] children) {
    this.column = column;
    this.cuts = cuts;
    this.children = children;
  }

  static KeyTree between(KeyColumn column, Cut low, Cut high) {
    if (low == null) {
      return high == null ? ALL : new KeyTree(column, new Cut[] {high}, new KeyTree[] {ALL, NONE});
    }
    if (high == null) {
      return new KeyTree(column, new Cut[] {low}, new KeyTree[] {NONE, ALL});
    }
    return new KeyTree(column, new Cut[] {low, high}, new KeyTree[] {NONE, ALL, NONE});
  }

  /** The values between the first and second cut, the third and fourth, and so on. */
  static KeyTree intervals(KeyColumn column, List<Cut> cuts) {
    KeyTree[] children = new KeyTree[cuts.size() + 1];
    Arrays.setAll(children, i -> i % 2 == 0 ? NONE : ALL);
    return cuts.isEmpty() ? NONE : new KeyTree(column, cuts.toArray(NO_CUTS), children);
  }

  static KeyTree and(KeyTree a, KeyTree b) {
    return combine(a, b, NONE, WorkLimit.none());
  }

  static KeyTree or(KeyTree a, KeyTree b) {
    return combine(a, b, ALL, WorkLimit.none());
  }

  /**
   * The intersection if {@code dominant} is {@link #NONE}, and the union if it is {@link #ALL}.
   * Once the limit is exceeded, the result is only a superset.
   */
  static KeyTree combine(KeyTree a, KeyTree b, KeyTree dominant, WorkLimit limit) {
    if (a == dominant || b == dominant) {
      return dominant;
    }
    if (a.column == null || b.column == null || a == b) {
      return a.column == null ? b : a;
    }
    if (!limit.spend(a.cuts.length + b.cuts.length)) {
      return ALL;
    }
    KeyColumn first = a.column.position() <= b.column.position() ? a.column : b.column;
    return merge(a.at(first), b.at(first), dominant, limit);
  }

  /** This set as a node of that column, which must not be after this node's. */
  private KeyTree at(KeyColumn first) {
    return column == first ? this : new KeyTree(first, NO_CUTS, new KeyTree[] {this});
  }

  private static KeyTree merge(KeyTree a, KeyTree b, KeyTree dominant, WorkLimit limit) {
    Cut[] cuts = new Cut[a.cuts.length + b.cuts.length];
    KeyTree[] children = new KeyTree[cuts.length + 1];
    Subtrees subtrees = new Subtrees(dominant, limit);
    children[0] = subtrees.combined(a.children[0], b.children[0]);
    int count = 0;
    for (int i = 0, j = 0; i < a.cuts.length || j < b.cuts.length; ) {
      int order =
          i == a.cuts.length ? 1 : j == b.cuts.length ? -1 : a.column.compare(a.cuts[i], b.cuts[j]);
      Cut cut = order <= 0 ? a.cuts[i] : b.cuts[j];
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
      KeyTree child = subtrees.combined(a.children[i], b.children[j]);
      if (child != children[count]) {
        cuts[count++] = cut;
        children[count] = child;
      }
    }
    return count == 0
        ? children[0]
        : new KeyTree(a.column, Arrays.copyOf(cuts, count), Arrays.copyOf(children, count + 1));
  }

  /** Combines the children of two nodes. The values of an IN list keep sharing one subtree. */
  private static final class Subtrees {
    private final KeyTree dominant;
    private final WorkLimit limit;
    private KeyTree lastA;
    private KeyTree lastB;
    private KeyTree lastResult;

    Subtrees(KeyTree dominant, WorkLimit limit) {
      this.dominant = dominant;
      this.limit = limit;
    }

    KeyTree combined(KeyTree a, KeyTree b) {
      if (a.column == null || b.column == null) {
        return combine(a, b, dominant, limit);
      }
      if (a != lastA || b != lastB) {
        lastA = a;
        lastB = b;
        lastResult = combine(a, b, dominant, limit);
      }
      return lastResult;
    }
  }

  /** The segments of a column that hold keys, in index order. */
  List<Segment> segments(KeyColumn first) {
    KeyTree node = at(first);
    List<Segment> segments = new ArrayList<>();
    for (int i = 0; i < node.children.length; i++) {
      if (node.children[i] != NONE) {
        Cut low = i == 0 ? null : node.cuts[i - 1];
        Cut high = i == node.cuts.length ? null : node.cuts[i];
        segments.add(new Segment(low, high, first.isPoint(low, high), node.children[i]));
      }
    }
    return first.descending() ? segments.reversed() : segments;
  }

  private boolean restricts(int position) {
    return column != null && column.position() == position;
  }

  /**
   * Disjoint ranges in index order that cover the keys of this set after {@code prefix}. A range
   * can only restrict a column if all earlier ones have a single value, so it may hold other keys.
   */
  List<KeyRange> ranges(KeyLayout layout, Object[] prefix) {
    List<KeyRange> ranges = new ArrayList<>();
    addRanges(layout, prefix, ranges);
    return ranges;
  }

  private void addRanges(KeyLayout layout, Object[] prefix, List<KeyRange> ranges) {
    if (!restricts(prefix.length)) {
      if (this != NONE) {
        ranges.add(layout.startingWith(prefix));
      }
      return;
    }
    for (Segment segment : segments(column)) {
      for (Segment piece : pieces(segment)) {
        if (piece.point) {
          piece.rest.addRanges(layout, KeyLayout.append(prefix, piece.high.value()), ranges);
        } else {
          ranges.add(layout.range(prefix, piece.low, piece.high));
        }
      }
    }
  }

  /** Separates the included ends of an interval, where the next column narrows the range. */
  private List<Segment> pieces(Segment segment) {
    if (segment.point || !segment.rest.restricts(column.position() + 1)) {
      return List.of(segment);
    }
    Cut low = segment.low;
    Cut high = segment.high;
    boolean first = low != null && !low.above() && low.atValue();
    boolean last = high != null && high.above() && high.atValue();
    Cut innerLow = first ? Cut.above(low.value()) : low;
    Cut innerHigh = last ? Cut.below(high.value()) : high;
    List<Segment> pieces = new ArrayList<>(3);
    if (first) {
      pieces.add(new Segment(low, innerLow, true, segment.rest));
    }
    pieces.add(new Segment(innerLow, innerHigh, false, segment.rest));
    if (last) {
      pieces.add(new Segment(innerHigh, high, true, segment.rest));
    }
    return column.descending() ? pieces.reversed() : pieces;
  }

  /** The size of {@link #ranges}, for a prefix that ends before this node's column. */
  double rangeCount() {
    if (column == null) {
      return this == NONE ? 0 : 1;
    }
    if (rangeCount < 0) {
      rangeCount = 0;
      for (Segment segment : segments(column)) {
        for (Segment piece : pieces(segment)) {
          rangeCount += piece.point ? piece.rest.rangeCount() : 1;
        }
      }
    }
    return rangeCount;
  }
}
