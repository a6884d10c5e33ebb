package io.polarj.sql.value.geometry.analysis;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** The discrete distances between the vertices of two shapes, as MySQL defines them. */
@NullMarked
public final class LineSimilarity {
  private LineSimilarity() {}

  /** The discrete Fréchet distance. It takes quadratic time and linear memory. */
  public static double frechet(Space space, Coordinate[] a, Coordinate[] b) {
    double[] row = new double[b.length];
    Arrays.fill(row, Double.POSITIVE_INFINITY);
    for (int i = 0; i < a.length; i++) {
      double diagonal = i == 0 ? 0 : Double.POSITIVE_INFINITY;
      double left = Double.POSITIVE_INFINITY;
      for (int j = 0; j < b.length; j++) {
        space.budget.step();
        left = Math.max(Math.min(diagonal, Math.min(left, row[j])), space.distance(a[i], b[j]));
        diagonal = row[j];
        row[j] = left;
      }
    }
    return row[b.length - 1];
  }

  /** The directed Hausdorff distance: the farthest that a vertex of a is from those of b. */
  public static double hausdorff(Space space, Coordinate[] a, Coordinate[] b) {
    double farthest = 0;
    for (Coordinate from : a) {
      double nearest = Double.POSITIVE_INFINITY;
      for (int j = 0; j < b.length && nearest > farthest; j++) {
        space.budget.step();
        nearest = Math.min(nearest, space.distance(from, b[j]));
      }
      farthest = Math.max(farthest, nearest);
    }
    return farthest;
  }
}
