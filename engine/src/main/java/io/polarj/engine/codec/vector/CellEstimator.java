package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the distance from a query to the rows of one cell, from their keys alone. Immutable.
 *
 * <p>The estimates are costs: the squared distance between points, or for DOT twice the distance.
 * Each is linear in the product of a row's residual and a direction. The direction is rounded to
 * four bits per component, so that its product with 64 signs takes five bit counts.
 */
@NullMarked
public final class CellEstimator {
  private static final int BITS = 4;
  private static final int MAX_LEVEL = (1 << BITS) - 1;

  private final boolean addsSquares;
  private final int dimensions;

  /** The cost of the cell's center. */
  private final double base;

  /** Component i of the direction is about {@code low + step * level[i]}. */
  private final float low;

  private final float step;
  private final double roundedSum;

  /** For each word, bit 0 to bit 3 of its 64 levels. */
  private final long[] planes;

  /** The margin of an estimate for each unit of its key's error. */
  private final double margin;

  /**
   * @param point the query's {@link VectorKeys#point}
   * @param deviations how many standard deviations of its error are subtracted from an estimate
   */
  public CellEstimator(VectorOptions options, float[] point, int cell, double deviations) {
    float[] residual = options.centroids().residual(point, cell);
    addsSquares = options.metric() != VectorMetric.DOT;
    dimensions = point.length;
    float[] direction = addsSquares ? residual : point;
    double square = square(direction);
    base = addsSquares ? square : 2 * (VectorDistance.wideProduct(point, residual) - square);
    margin = 2 * deviations * Math.sqrt(square / (dimensions - 1));

    // A rotated vector's components are normally distributed, so few lie outside this range.
    low = (float) (-3 * Math.sqrt(square / dimensions));
    step = -2 * low / MAX_LEVEL;
    planes = planes(direction, low, step);
    long levels = 0;
    for (int i = 0; i < planes.length; i++) {
      levels += (long) Long.bitCount(planes[i]) << (i % BITS);
    }
    roundedSum = (double) low * dimensions + (double) step * levels;
  }

  /** Four independent sums let the processor overlap the additions. */
  private static double square(float[] values) {
    float a = 0;
    float b = 0;
    float c = 0;
    float d = 0;
    for (int i = 0; i < values.length; i += 4) {
      a += values[i] * values[i];
      b += values[i + 1] * values[i + 1];
      c += values[i + 2] * values[i + 2];
      d += values[i + 3] * values[i + 3];
    }
    return (double) a + b + c + d;
  }

  private static long[] planes(float[] direction, float low, float step) {
    float perStep = 1 / step;
    int[] levels = new int[direction.length];
    for (int i = 0; i < levels.length; i++) {
      levels[i] = Math.max(0, Math.min(MAX_LEVEL, (int) ((direction[i] - low) * perStep + 0.5f)));
    }
    long[] planes = new long[BITS * levels.length / Long.SIZE];
    for (int i = 0; i < levels.length; i += Byte.SIZE) {
      long eight = 0;
      for (int j = 0; j < Byte.SIZE; j++) {
        eight |= (long) levels[i + j] << (j * Byte.SIZE);
      }
      for (int bit = 0; bit < BITS; bit++) {
        planes[BITS * (i / Long.SIZE) + bit] |= lowestBits(eight >>> bit) << (i % Long.SIZE);
      }
    }
    return planes;
  }

  /** Gathers the lowest bit of each byte. */
  private static long lowestBits(long bytes) {
    return ((bytes & 0x0101_0101_0101_0101L) * 0x0102_0408_1020_4080L) >>> (Long.SIZE - Byte.SIZE);
  }

  /** The cost of a row at this distance. */
  public static double costOf(double distance, VectorMetric metric) {
    return metric == VectorMetric.EUCLIDEAN ? distance * distance : 2 * distance;
  }

  /** The cost that a row probably exceeds. {@code code} has the words of its key after the cell. */
  public double leastCost(long[] code) {
    int positive = 0;
    int levels = 0;
    for (int word = 1; word < code.length; word++) {
      long signs = code[word];
      int at = BITS * (word - 1);
      positive += Long.bitCount(signs);
      levels +=
          Long.bitCount(signs & planes[at])
              + 2 * Long.bitCount(signs & planes[at + 1])
              + 4 * Long.bitCount(signs & planes[at + 2])
              + 8 * Long.bitCount(signs & planes[at + 3]);
    }
    double scale = Float.intBitsToFloat((int) code[0]);
    double error = Float.intBitsToFloat((int) (code[0] >>> Integer.SIZE));
    double product = scale * (2 * ((double) low * positive + (double) step * levels) - roundedSum);
    double square = addsSquares ? scale * scale * dimensions - error * error : 0;
    double cost = base + square - 2 * product - margin * error;
    // Huge components overflow, and their rows must be read.
    return Double.isFinite(cost) ? cost : Double.NEGATIVE_INFINITY;
  }
}
