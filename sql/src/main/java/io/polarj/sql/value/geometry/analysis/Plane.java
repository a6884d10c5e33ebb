package io.polarj.sql.value.geometry.analysis;

import java.util.List;
import java.util.function.Predicate;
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
  Box position(Coordinate point) {
    return Box.of(point);
  }

  @Override
  double lowerBound(double chord) {
    return chord;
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
    return PlanarRelate.holds(relation, a, b, budget);
  }

  @Override
  List<Geometry> overlay(SetOperation operation, Shape a, Shape b) {
    return new PlanarOverlay(budget).apply(operation, a, b);
  }

  @Override
  boolean areValid(Shape polygons) {
    return eachCluster(polygons, Geometry::isValid);
  }

  @Override
  boolean areSimple(Shape lines) {
    return eachCluster(lines, Geometry::isSimple);
  }

  private boolean eachCluster(Shape shape, Predicate<Geometry> test) {
    if (shape.parts().size() == 1 || PlanarWork.isSmall(shape.planar().size())) {
      PlanarWork.admit(shape.planar(), budget);
      return test.test(shape.geometry());
    }
    for (List<Geometry> cluster : Clusters.of(shape.parts(), budget)) {
      PlanarIndex index = new PlanarIndex(cluster, false);
      budget.steps(index.size());
      PlanarWork.admit(index, budget);
      if (!test.test(index.geometry(budget))) {
        return false;
      }
    }
    return true;
  }

  @Override
  double distanceToEdges(Coordinate point, Shape shape, double limit) {
    return shape
        .planar()
        .tree(budget)
        .nearest(Box.of(point)::distance, edge -> edge.distance(point), limit, budget);
  }
}
