package io.polarj.engine.codec.vector;

import io.polarj.engine.schema.Centroids;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Chooses the centroids of a VECTOR index by Lloyd's algorithm. */
@NullMarked
public final class KMeans {
  /** A search of a smaller table reads all keys faster than it could choose among cells. */
  public static final int MIN_ROWS = 1000;

  public static final int SAMPLE_PER_CELL = 32;
  public static final int ROUNDS = 6;

  private static final int MIN_CELL_ROWS = 64;
  private static final int MAX_CELLS = 16_384;

  /** Every node keeps the centroids in its heap, and every insert reads them all. */
  private static final int MAX_COMPONENTS = 4 << 20;

  private KMeans() {}

  public static int cells(long rows, int vectorBytes) {
    int maxCells = Math.min(MAX_CELLS, MAX_COMPONENTS / Long.SIZE / VectorKeys.words(vectorBytes));
    return Math.clamp(
        Math.min(rows / MIN_CELL_ROWS, (long) (2 * Math.sqrt((double) rows))), 1, maxCells);
  }

  /**
   * Chooses up to this many centers.
   *
   * @param sample returns {@link VectorKeys#point}s in a random order, once for each round
   * @param rows the number of rows that the sample stands for
   */
  public static Centroids of(Supplier<Stream<float[]>> sample, int cells, long rows) {
    float[][] seeds = sample.get().limit(cells).toArray(float[][]::new);
    Centroids centroids = seeds.length == 0 ? Centroids.NONE : new Centroids(seeds, 0);
    for (int round = 0; round < ROUNDS && centroids != Centroids.NONE; round++) {
      centroids = improved(centroids, sample.get(), rows);
    }
    return centroids;
  }

  /** Moves each center to the mean of its points, and removes those without any. */
  private static Centroids improved(Centroids centroids, Stream<float[]> sample, long rows) {
    double[][] sums = new double[centroids.cells()][centroids.dimensions()];
    int[] counts = new int[centroids.cells()];
    sample.forEach(point -> {
      int cell = centroids.cellOf(point);
      counts[cell]++;
      for (int i = 0; i < point.length; i++) {
        sums[cell][i] += point[i];
      }
    });
    List<float[]> means = new ArrayList<>();
    double points = 0;
    double pairs = 0;
    for (int cell = 0; cell < counts.length; cell++) {
      if (counts[cell] > 0) {
        means.add(divided(sums[cell], counts[cell]));
        points += counts[cell];
        pairs += (double) counts[cell] * counts[cell];
      }
    }
    return means.isEmpty()
        ? Centroids.NONE
        : new Centroids(means.toArray(float[][]::new), Math.round(pairs / points * rows / points));
  }

  private static float[] divided(double[] sum, int count) {
    float[] mean = new float[sum.length];
    for (int i = 0; i < mean.length; i++) {
      mean[i] = (float) (sum[i] / count);
    }
    return mean;
  }
}
