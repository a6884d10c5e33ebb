package io.polarj.engine.schema;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The centers of the cells of a VECTOR index. Immutable.
 *
 * <p>Purge and checks compute a row's cell again, so the order of the arithmetic in {@link #scores}
 * is part of the stored format.
 */
@NullMarked
public final class Centroids {
  /** One cell around the origin, for any number of dimensions. */
  public static final Centroids NONE = new Centroids(new float[][] {{}}, 0);

  private final float[][] byCell;
  private final long cellRows;

  /** In this layout, the compiler computes the scores of many cells with one instruction. */
  private final float[][] byDimension;

  private final float[] halfSquares;

  /**
   * The caller must not change the arrays. Their length must be a multiple of four.
   *
   * @param cellRows see {@link #cellRows}
   */
  public Centroids(float[][] byCell, long cellRows) {
    this.byCell = byCell;
    this.cellRows = cellRows;
    byDimension = new float[byCell[0].length][byCell.length];
    halfSquares = new float[byCell.length];
    for (int cell = 0; cell < byCell.length; cell++) {
      for (int i = 0; i < byDimension.length; i++) {
        byDimension[i][cell] = byCell[cell][i];
        halfSquares[cell] += byCell[cell][i] * byCell[cell][i] / 2;
      }
    }
  }

  public int cells() {
    return byCell.length;
  }

  public int dimensions() {
    return byDimension.length;
  }

  /** The number of rows in the cell of an average row, when the centroids were chosen. */
  public long cellRows() {
    return cellRows;
  }

  /** Returns a copy. */
  public float[] center(int cell) {
    return byCell[cell].clone();
  }

  /** Returns the vector from the center of a cell to a point. */
  public float[] residual(float[] point, int cell) {
    float[] center = byCell[cell];
    float[] residual = point.clone();
    for (int i = 0; i < center.length; i++) {
      residual[i] -= center[i];
    }
    return residual;
  }

  /** The cell with the nearest center. Of several, it is the first. */
  public int cellOf(float[] point) {
    float[] scores = scores(point);
    int best = 0;
    for (int cell = 1; cell < scores.length; cell++) {
      best = Float.compare(scores[cell], scores[best]) < 0 ? cell : best;
    }
    return best;
  }

  /** For each cell, half of the squared distance to its center, less half of the point's square. */
  public float[] scores(float[] point) {
    return subtractProducts(halfSquares.clone(), point);
  }

  /** For each cell, the negated inner product with its center. */
  public float[] negatedProducts(float[] point) {
    return subtractProducts(new float[cells()], point);
  }

  private float[] subtractProducts(float[] sums, float[] point) {
    for (int i = 0; i < byDimension.length; i += 4) {
      subtractFour(sums, point, i);
    }
    return sums;
  }

  private void subtractFour(float[] sums, float[] point, int first) {
    float a = point[first];
    float b = point[first + 1];
    float c = point[first + 2];
    float d = point[first + 3];
    float[] as = byDimension[first];
    float[] bs = byDimension[first + 1];
    float[] cs = byDimension[first + 2];
    float[] ds = byDimension[first + 3];
    for (int cell = 0; cell < sums.length; cell++) {
      sums[cell] -= a * as[cell] + b * bs[cell] + c * cs[cell] + d * ds[cell];
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Centroids that
        && cellRows == that.cellRows
        && Arrays.deepEquals(byCell, that.byCell);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(cellRows) * 31 + cells();
  }

  @Override
  public String toString() {
    return cells() + " cells";
  }
}
