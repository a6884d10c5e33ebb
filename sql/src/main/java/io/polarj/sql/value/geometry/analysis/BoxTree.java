package io.polarj.sql.value.geometry.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * A static hierarchy of bounding boxes over the edges of a shape. Unlike the indexes of JTS, it has
 * three dimensions, in which the ellipsoid has no seam, and KILL can stop each of its loops.
 */
@NullMarked
final class BoxTree<T> {
  private static final int LEAF_SIZE = 8;

  private record Entry<T>(Box box, T item) {}

  private final Box box;
  private final List<Entry<T>> entries;
  private final List<BoxTree<T>> children;

  private BoxTree(List<Entry<T>> entries, Budget budget) {
    budget.steps(entries.size());
    this.entries = entries.size() <= LEAF_SIZE ? entries : List.of();
    box = entries.stream().map(Entry::box).reduce(Box::union).orElseThrow();
    if (entries.size() <= LEAF_SIZE) {
      children = List.of();
      return;
    }
    entries.sort(Comparator.comparing(Entry::box, box.longestAxis()));
    int half = entries.size() / 2;
    children =
        List.of(
            new BoxTree<>(new ArrayList<>(entries.subList(0, half)), budget),
            new BoxTree<>(new ArrayList<>(entries.subList(half, entries.size())), budget));
  }

  /** There must be at least one item. */
  static <T> BoxTree<T> of(List<T> items, Function<T, Box> bounds, Budget budget) {
    List<Entry<T>> entries = new ArrayList<>(items.size());
    for (T item : items) {
      budget.step();
      entries.add(new Entry<>(bounds.apply(item), item));
    }
    return new BoxTree<>(entries, budget);
  }

  /** Visits the items whose boxes intersect the given one. */
  void search(Box query, Budget budget, Consumer<T> visitor) {
    anyMatch(
        query,
        budget,
        item -> {
          visitor.accept(item);
          return false;
        });
  }

  /** Tests the items whose boxes intersect the given one, until one passes. */
  boolean anyMatch(Box query, Budget budget, Predicate<T> test) {
    if (!box.intersects(query)) {
      return false;
    }
    budget.step();
    for (Entry<T> entry : entries) {
      if (entry.box.intersects(query)) {
        budget.step();
        if (test.test(entry.item)) {
          return true;
        }
      }
    }
    return !children.isEmpty()
        && (children.getFirst().anyMatch(query, budget, test)
            || children.getLast().anyMatch(query, budget, test));
  }

  /**
   * The smallest distance of an item, or {@code limit} if none is nearer.
   *
   * @param lowerBound at most the distance of anything in a box
   */
  double nearest(
      ToDoubleFunction<Box> lowerBound, ToDoubleFunction<T> distance, double limit, Budget budget) {
    budget.step();
    double best = limit;
    if (children.isEmpty()) {
      for (Entry<T> entry : entries) {
        if (lowerBound.applyAsDouble(entry.box) < best) {
          budget.step();
          best = Math.min(best, distance.applyAsDouble(entry.item));
        }
      }
      return best;
    }
    double[] bounds = {
      lowerBound.applyAsDouble(children.getFirst().box),
      lowerBound.applyAsDouble(children.getLast().box)
    };
    int nearer = bounds[0] <= bounds[1] ? 0 : 1;
    for (int i : new int[] {nearer, 1 - nearer}) {
      if (bounds[i] < best) {
        best = children.get(i).nearest(lowerBound, distance, best, budget);
      }
    }
    return best;
  }
}
