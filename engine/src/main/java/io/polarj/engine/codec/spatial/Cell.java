package io.polarj.engine.codec.spatial;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A square of a quadtree, with the side {@code 2^scale}. Column 0 and row 0 begin at the origin,
 * and -1 ends there.
 *
 * <p>Cartesian coordinates have no known range, so a key works like a floating-point number. Ring r
 * holds the points whose larger absolute coordinate is at least {@code 2^(r-1)} and below {@code
 * 2^r}. It is divided to a depth of {@value #MAX_DEPTH} levels. From the highest bit down, a key
 * has:
 *
 * <ul>
 *   <li>a zero bit;
 *   <li>2 bits for the quadrant, which are set if x and if y is negative;
 *   <li>8 bits for the ring, plus 126;
 *   <li>53 bits for the path: a bit of x and a bit of y per level, counted away from the origin,
 *       then a one bit, then zeros.
 * </ul>
 *
 * <p>The keys of a cell's descendants thus form a range around its own. A cell with a corner at the
 * origin spans many rings. Its ring field is 0, and its path is its scale plus 126.
 */
@NullMarked
record Cell(int scale, long column, long row) {
  private static final int MAX_DEPTH = 26;
  private static final int MIN_SCALE = -126;
  private static final int MAX_SCALE = 128;
  private static final int RING_SHIFT = 2 * MAX_DEPTH + 1;
  private static final int QUADRANT_SHIFT = RING_SHIFT + 8;

  /** Larger coordinates count as this one. */
  private static final double MAX_COORDINATE = Math.nextDown(Math.scalb(1.0, MAX_SCALE));

  /**
   * The smallest cells of equal size of which at most {@code maxCells} cover the box. Four cells
   * can cover any box.
   */
  static List<Cell> cover(Box box, int maxCells) {
    int ring = Math.getExponent(Math.min(box.magnitude(), MAX_COORDINATE)) + 1;
    int scale = Math.max(MIN_SCALE, ring - MAX_DEPTH);
    Cell first = containing(box.minX(), box.minY(), scale);
    Cell last = containing(box.maxX(), box.maxY(), scale);
    while ((last.column - first.column + 1) * (last.row - first.row + 1) > maxCells) {
      first = first.parent();
      last = last.parent();
    }
    List<Cell> cells = new ArrayList<>();
    for (long column = first.column; column <= last.column; column++) {
      for (long row = first.row; row <= last.row; row++) {
        cells.add(new Cell(first.scale, column, row));
      }
    }
    return cells;
  }

  private static Cell containing(double x, double y, int scale) {
    return new Cell(scale, position(x, scale), position(y, scale));
  }

  private static long position(double coordinate, int scale) {
    long steps = (long) Math.scalb(Math.min(Math.abs(coordinate), MAX_COORDINATE), -scale);
    return coordinate < 0 ? ~steps : steps;
  }

  /** The number of cells between a column or row and the origin. */
  private static long steps(long position) {
    return position < 0 ? ~position : position;
  }

  Cell parent() {
    return new Cell(scale + 1, column >> 1, row >> 1);
  }

  /** The length of the path within the ring, or 0 for a cell at the origin. */
  int depth() {
    return Long.SIZE - Long.numberOfLeadingZeros(steps(column) | steps(row));
  }

  long key() {
    int depth = depth();
    if (depth == 0) {
      return quadrant() + (scale - MIN_SCALE);
    }
    long path = spread(steps(column)) << 1 | spread(steps(row));
    return ringStart(scale + depth) | (path << 1 | 1) << (2 * (MAX_DEPTH - depth));
  }

  /** The keys of this cell and its descendants. At the origin, they include its ancestors. */
  CellRange subtree() {
    if (depth() == 0) {
      return new CellRange(quadrant(), ringStart(scale) | ((1L << RING_SHIFT) - 1));
    }
    long key = key();
    long radius = Long.lowestOneBit(key) - 1;
    return new CellRange(key - radius, key + radius);
  }

  /** For a cell at the origin: the keys of this cell and its ancestors. */
  CellRange ancestry() {
    return new CellRange(key(), quadrant() + (MAX_SCALE - MIN_SCALE));
  }

  private long quadrant() {
    return ((column < 0 ? 2L : 0L) | (row < 0 ? 1L : 0L)) << QUADRANT_SHIFT;
  }

  private long ringStart(int ring) {
    return quadrant() | (long) (ring - MIN_SCALE) << RING_SHIFT;
  }

  /** Moves bit i to bit 2i. */
  private static long spread(long bits) {
    long spread = (bits | bits << 16) & 0x0000_ffff_0000_ffffL;
    spread = (spread | spread << 8) & 0x00ff_00ff_00ff_00ffL;
    spread = (spread | spread << 4) & 0x0f0f_0f0f_0f0f_0f0fL;
    spread = (spread | spread << 2) & 0x3333_3333_3333_3333L;
    return (spread | spread << 1) & 0x5555_5555_5555_5555L;
  }
}
