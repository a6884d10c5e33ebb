package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** The cells of an index, from the nearest to a point to the farthest. Not thread-safe. */
@NullMarked
public final class CellOrder {
  /** Each cell's number, below bits that sort like its score. */
  private final long[] cells;

  private int taken;

  public CellOrder(VectorOptions options, float[] point) {
    float[] scores =
        options.metric() == VectorMetric.DOT
            ? options.centroids().negatedProducts(point)
            : options.centroids().scores(point);
    cells = new long[scores.length];
    for (int cell = 0; cell < cells.length; cell++) {
      int bits = Float.floatToIntBits(scores[cell]);
      cells[cell] = (long) (bits ^ (bits >> (Integer.SIZE - 1) >>> 1)) << Integer.SIZE | cell;
    }
    Arrays.sort(cells);
  }

  public int next() {
    return (int) cells[taken++];
  }

  /** The number of calls of {@link #next}. */
  public int taken() {
    return taken;
  }
}
