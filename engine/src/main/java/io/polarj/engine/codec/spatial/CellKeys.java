package io.polarj.engine.codec.spatial;

import io.polarj.engine.schema.CellGrid;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The cell keys under which a SPATIAL index stores a value. A point always has exactly one. */
@NullMarked
public final class CellKeys {
  /** The key of empty values. */
  static final long EMPTY = -2;

  /** The key of values that every search reads: poles, and values without a known envelope. */
  static final long ANYWHERE = -1;

  private static final int CELLS_PER_BOX = 4;

  private CellKeys() {}

  /** The distinct keys of a value, in ascending order. */
  public static long[] of(byte[] value, CellGrid grid) {
    if (grid == CellGrid.NONE) {
      return new long[0];
    }
    return switch (Envelope.of(value, grid)) {
      case Envelope.Special special ->
          new long[] {special == Envelope.Special.EMPTY ? EMPTY : ANYWHERE};
      case PlaneEnvelope plane -> keys(plane.box());
      case GlobeEnvelope globe -> globe.isPole() ? new long[] {ANYWHERE} : keys(globe.parts());
    };
  }

  private static long[] keys(List<Box> parts) {
    return parts.size() == 1
        ? keys(parts.getFirst())
        : parts.stream()
            .map(CellKeys::keys)
            .flatMapToLong(Arrays::stream)
            .sorted()
            .distinct()
            .toArray();
  }

  private static long[] keys(Box box) {
    List<Cell> cells = Cell.cover(box, CELLS_PER_BOX);
    long[] keys = new long[cells.size()];
    Arrays.setAll(keys, i -> cells.get(i).key());
    Arrays.sort(keys);
    return keys;
  }
}
