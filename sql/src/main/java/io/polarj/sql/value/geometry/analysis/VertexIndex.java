package io.polarj.sql.value.geometry.analysis;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;

/** Finds the nearest of some points. Not thread-safe. */
@NullMarked
final class VertexIndex {
  /** So many points, or searches, are not worth a tree. */
  private static final int FEW = 16;

  private final Coordinate[] vertices;
  private final Metric metric;
  private final Budget budget;
  private int searches;
  private @Nullable BoxTree<Coordinate> tree;

  VertexIndex(Coordinate[] vertices, Metric metric, Budget budget) {
    this.vertices = vertices;
    this.metric = metric;
    this.budget = budget;
  }

  /** The distance to the nearest vertex, or {@code limit} if none is nearer. */
  double distance(Coordinate point, double limit) {
    if (vertices.length <= FEW || ++searches <= FEW) {
      double best = limit;
      for (Coordinate vertex : vertices) {
        budget.step();
        best = Math.min(best, metric.distance(point, vertex));
      }
      return best;
    }
    if (tree == null) {
      tree = BoxTree.of(List.of(vertices), metric::position, budget);
    }
    Box position = metric.position(point);
    return tree.nearest(
        box -> metric.lowerBound(box.distance(position)),
        vertex -> metric.distance(point, vertex),
        limit,
        budget);
  }
}
