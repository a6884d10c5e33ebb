package io.polarj.sql.value.geometry.analysis;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineSegment;

/** Computes in a Cartesian system. */
@NullMarked
final class Plane extends Space {
  Plane(Budget budget) {
    super(budget);
  }

  @Override
  public double distance(Coordinate a, Coordinate b) {
    double x = a.x - b.x;
    double y = a.y - b.y;
    return Math.sqrt(x * x + y * y);
  }

  @Override
  public double area(Shape polygons) {
    return polygons.geometry().getArea();
  }

  @Override
  public boolean isCounterClockwise(Coordinate[] ring) {
    return Orientation.isCCWArea(ring);
  }

  @Override
  Coordinate between(Coordinate from, Coordinate to, double fraction) {
    return new LineSegment(from, to).pointAlong(fraction);
  }

  @Override
  boolean relate(Relation relation, Shape a, Shape b) {
    if (a.planar().size() < b.planar().size()) {
      return relate(relation.converse(), b, a);
    }
    PlanarWork.admit(a.planar(), b.planar(), budget);
    return a.planar().prepared().evaluate(b.planar().geometry(), relation.predicate(a.dimension()));
  }

  @Override
  List<Geometry> overlay(SetOperation operation, Shape a, Shape b) {
    return new PlanarOverlay(budget).apply(operation, a, b);
  }

  @Override
  boolean areValid(Shape polygons) {
    PlanarWork.admit(polygons.planar(), budget);
    return polygons.geometry().isValid();
  }

  @Override
  boolean areSimple(Shape lines) {
    PlanarWork.admit(lines.planar(), budget);
    return lines.geometry().isSimple();
  }

  @Override
  double distanceToEdges(Coordinate point, Shape shape, double limit) {
    return shape
        .planar()
        .tree(budget)
        .nearest(Box.of(point)::distance, edge -> edge.distance(point), limit, budget);
  }
}
