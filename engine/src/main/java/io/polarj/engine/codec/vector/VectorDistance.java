package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.VectorMetric;
import org.jspecify.annotations.NullMarked;

/**
 * Computes the distances from one vector to others. The results are the same on every machine, and
 * for either order of two vectors. Not thread-safe.
 *
 * <p>The compiler may not reorder a floating-point sum, so it cannot use vector instructions for a
 * plain loop. The loops here add the four quarters of a vector element by element, which it can
 * vectorize. Only the remaining quarter is summed up in scalar code.
 */
@NullMarked
public final class VectorDistance {
  /** A sum of floats outside this range may have overflowed or underflowed. */
  private static final double MIN_SUM = 1e-25;

  private static final double MAX_SUM = Float.MAX_VALUE;

  private final VectorMetric metric;
  private final int dimensions;

  /** These two are padded with zeros to four times the length of {@link #terms}. */
  private final float[] origin;

  private final float[] other;
  private final double[] terms;
  private final double originSquare;

  public VectorDistance(VectorMetric metric, byte[] origin) {
    this.metric = metric;
    this.dimensions = origin.length / Float.BYTES;
    this.terms = new double[Math.ceilDiv(dimensions, 4)];
    this.origin = new float[4 * terms.length];
    this.other = new float[4 * terms.length];
    FloatVectors.view(origin).get(this.origin, 0, dimensions);
    this.originSquare = metric == VectorMetric.COSINE ? product(this.origin, this.origin) : 0;
  }

  /**
   * The vector must be as long as the origin. The result is finite exactly if all components are.
   */
  public double to(byte[] vector) {
    FloatVectors.view(vector).get(other, 0, dimensions);
    return switch (metric) {
      case EUCLIDEAN -> Math.sqrt(squaredDifference(origin, other));
      case DOT -> 0 - product(origin, other);
      case COSINE -> {
        double lengths = Math.sqrt(originSquare * product(other, other));
        yield lengths == 0 ? 1 : 1 - Math.clamp(product(origin, other) / lengths, -1.0, 1.0);
      }
    };
  }

  private double product(float[] a, float[] b) {
    double[] sums = terms;
    int n = sums.length;
    for (int i = 0; i < n; i++) {
      sums[i] =
          (double)
              (a[i] * b[i]
                  + a[i + n] * b[i + n]
                  + a[i + 2 * n] * b[i + 2 * n]
                  + a[i + 3 * n] * b[i + 3 * n]);
    }
    double sum = sum(sums);
    return isReliable(sum) ? sum : wideProduct(a, b);
  }

  private double squaredDifference(float[] a, float[] b) {
    double[] sums = terms;
    int n = sums.length;
    for (int i = 0; i < n; i++) {
      sums[i] =
          (double)
              (square(a[i] - b[i])
                  + square(a[i + n] - b[i + n])
                  + square(a[i + 2 * n] - b[i + 2 * n])
                  + square(a[i + 3 * n] - b[i + 3 * n]));
    }
    double sum = sum(sums);
    return isReliable(sum) ? sum : wideSquaredDifference(a, b);
  }

  private static float square(float value) {
    return value * value;
  }

  /** Four independent sums let the processor overlap the additions. */
  private static double sum(double[] terms) {
    double a = 0;
    double b = 0;
    double c = 0;
    double d = 0;
    int i = 0;
    for (; i + 3 < terms.length; i += 4) {
      a += terms[i];
      b += terms[i + 1];
      c += terms[i + 2];
      d += terms[i + 3];
    }
    for (; i < terms.length; i++) {
      a += terms[i];
    }
    return a + b + c + d;
  }

  private static boolean isReliable(double sum) {
    return Math.abs(sum) >= MIN_SUM && Math.abs(sum) <= MAX_SUM;
  }

  /** Doubles hold the product of any two floats. */
  static double wideProduct(float[] a, float[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += (double) a[i] * b[i];
    }
    return sum;
  }

  private static double wideSquaredDifference(float[] a, float[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      double difference = (double) a[i] - b[i];
      sum += difference * difference;
    }
    return sum;
  }
}
