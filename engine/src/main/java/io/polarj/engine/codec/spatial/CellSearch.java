package io.polarj.engine.codec.spatial;

import io.polarj.engine.api.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the ranges of a SPATIAL index that hold an entry of every value whose envelope meets one of
 * the searched regions. Two cells overlap only if one contains the other, so the ranges are the
 * descendants and ancestors of the regions' own cells. Not thread-safe.
 */
@NullMarked
public final class CellSearch {
  private final boolean onlyPoints;
  private final int maxCells;
  private final List<CellRange> ranges = new ArrayList<>();
  private final Set<Cell> ancestors = new HashSet<>();
  private boolean everything;

  /**
   * Begins a search.
   *
   * @param onlyPoints whether the index holds only points, whose cells have no descendants
   * @param maxCells the cells per box, at least 4. More cells give more ranges and fewer entries.
   */
  public CellSearch(boolean onlyPoints, int maxCells) {
    this.onlyPoints = onlyPoints;
    this.maxCells = maxCells;
  }

  /** Adds a region that is {@link Envelope#grown}. An empty region finds the empty values. */
  public void add(Envelope region) {
    ranges.add(CellRange.of(CellKeys.ANYWHERE));
    switch (region) {
      case Envelope.Special.EMPTY -> ranges.add(CellRange.of(CellKeys.EMPTY));
      case Envelope.Special.UNKNOWN -> everything = true;
      case PlaneEnvelope plane -> add(plane.box());
      case GlobeEnvelope globe -> globe.parts().forEach(this::add);
    }
  }

  private void add(Box box) {
    for (Cell cell : Cell.cover(box, maxCells)) {
      ranges.add(cell.subtree());
      if (!onlyPoints) {
        addAncestors(cell);
      }
    }
  }

  private void addAncestors(Cell cell) {
    for (Cell at = cell; at.depth() > 0; ) {
      at = at.parent();
      if (!ancestors.add(at)) {
        return;
      }
      ranges.add(at.depth() == 0 ? at.ancestry() : CellRange.of(at.key()));
    }
  }

  /** Disjoint ranges in index order. */
  public List<KeyRange> ranges() {
    if (everything) {
      return List.of(KeyRange.ALL);
    }
    ranges.sort(Comparator.comparingLong(CellRange::first));
    List<KeyRange> merged = new ArrayList<>();
    for (int i = 0; i < ranges.size(); ) {
      long first = ranges.get(i).first();
      long last = first;
      // The one key between adjacent subtrees is a common ancestor.
      for (; i < ranges.size() && ranges.get(i).first() <= last + 2; i++) {
        last = Math.max(last, ranges.get(i).last());
      }
      merged.add(new KeyRange(new Object[] {first}, true, new Object[] {last}, true));
    }
    return merged;
  }
}
