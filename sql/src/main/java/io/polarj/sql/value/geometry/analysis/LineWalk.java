package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;

/** Finds the points at increasing distances along a line. Not thread-safe. */
@NullMarked
public final class LineWalk {
  private final Space space;
  private final Coordinate[] vertices;
  private int edge;
  private double edgeStart;

  public LineWalk(Space space, Coordinate[] vertices) {
    this.space = space;
    this.vertices = vertices;
  }

  /** A distance beyond the line gives its end. */
  public Coordinate advanceTo(double distance) {
    for (; edge < vertices.length - 1; edge++) {
      space.budget.step();
      if (distance <= edgeStart) {
        return vertices[edge];
      }
      double length = space.distance(vertices[edge], vertices[edge + 1]);
      if (distance < edgeStart + length) {
        return space.between(vertices[edge], vertices[edge + 1], (distance - edgeStart) / length);
      }
      edgeStart += length;
    }
    return vertices[edge];
  }
}
