package io.polarj.sql.value.geometry.analysis;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** The discrete distances between the vertices of two shapes, as MySQL defines them. */
@NullMarked
public final class LineSimilarity {
  private static final double ROUNDING = 1 + 1e-9;

  /** An item, and its distance from the pivot. */
  private record Remote<T>(T item, double distance) {}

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

  /**
   * The largest directed Hausdorff distance over all pairs of paths: the farthest that a vertex of
   * {@code from} is from the vertices of one of the {@code paths}.
   */
  public static double hausdorff(Space space, Coordinate[] from, List<Coordinate[]> paths) {
    // By the triangle inequality, only pairs that are far from a pivot can be far apart.
    Coordinate pivot = mean(paths);
    List<Remote<VertexIndex>> targets =
        farthestFirst(
            paths.stream()
                .map(path ->
                    remote(new VertexIndex(path, space, space.budget), path[0], pivot, space)));
    double farthest = 0;
    for (Remote<Coordinate> vertex :
        farthestFirst(Stream.of(from).map(point -> remote(point, point, pivot, space)))) {
      for (Remote<VertexIndex> target : targets) {
        if ((vertex.distance + target.distance) * ROUNDING < farthest) {
          break;
        }
        farthest = Math.max(farthest, target.item.distance(vertex.item, Double.POSITIVE_INFINITY));
      }
    }
    return farthest;
  }

  private static Coordinate mean(List<Coordinate[]> paths) {
    return new Coordinate(
        paths.stream().mapToDouble(path -> path[0].x).average().orElseThrow(),
        paths.stream().mapToDouble(path -> path[0].y).average().orElseThrow());
  }

  private static <T> Remote<T> remote(T item, Coordinate point, Coordinate pivot, Space space) {
    space.budget.step();
    return new Remote<>(item, space.distance(pivot, point));
  }

  private static <T> List<Remote<T>> farthestFirst(Stream<Remote<T>> items) {
    return items.sorted(Comparator.comparingDouble(item -> -item.distance)).toList();
  }
}
