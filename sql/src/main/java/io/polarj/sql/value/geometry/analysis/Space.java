package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/**
 * The computations that differ between the plane and an ellipsoid. Shapes must not be empty.
 * Lengths are in the unit of a Cartesian system, and in metres on an ellipsoid.
 */
@NullMarked
public abstract sealed class Space extends Metric permits Plane, Ellipsoid {
  final Budget budget;

  Space(Budget budget) {
    this.budget = budget;
  }

  public static Space of(ReferenceSystem system, Budget budget) {
    return system instanceof ReferenceSystem.Geographic geographic
        ? new Ellipsoid(geographic, budget)
        : new Plane(budget);
  }

  /** No relation holds unless the MBRs intersect. SPATIAL indexes rely on that. */
  public final boolean holds(Relation relation, Shape a, Shape b) {
    return a.mbr(budget).intersects(b.mbr(budget)) && relate(relation, a, b);
  }

  /** The distance between the nearest points of two shapes. */
  public final double distance(Shape a, Shape b) {
    if (a.isPoint() && b.isPoint()) {
      return distance(a.parts().getFirst().getCoordinate(), b.parts().getFirst().getCoordinate());
    }
    if (holds(Relation.INTERSECTS, a, b)) {
      return 0;
    }
    // Between edges that do not cross, one of the nearest points is a vertex.
    double best = Double.POSITIVE_INFINITY;
    if (a.dimension() == 0 || b.dimension() > 0) {
      best = nearestVertex(a, b, best);
    }
    return a.dimension() > 0 ? nearestVertex(b, a, best) : best;
  }

  private double nearestVertex(Shape vertices, Shape edges, double limit) {
    double best = limit;
    for (Coordinate vertex : vertices.geometry().getCoordinates()) {
      best = distanceToEdges(vertex, edges, best);
    }
    return best;
  }

  public final double length(Coordinate[] path) {
    double sum = 0;
    for (int i = 1; i < path.length; i++) {
      budget.step();
      sum += distance(path[i - 1], path[i]);
    }
    return sum;
  }

  /** Either shape can be empty. */
  public final Geometry combine(SetOperation operation, Shape a, Shape b) {
    if (!a.isEmpty() && !b.isEmpty()) {
      return new Assembly(this).of(overlay(operation, a, b));
    }
    Shape other = a.isEmpty() ? b : a;
    boolean kept = operation.includes(!a.isEmpty(), !b.isEmpty());
    return new Assembly(this).of(kept ? other.parts() : List.of());
  }

  @Override
  public abstract double distance(Coordinate a, Coordinate b);

  public abstract double area(Shape polygons);

  /** Whether a ring runs counter-clockwise. */
  public abstract boolean isCounterClockwise(Coordinate[] ring);

  /** The point at a fraction of the way between two others. */
  abstract Coordinate between(Coordinate from, Coordinate to, double fraction);

  abstract boolean relate(Relation relation, Shape a, Shape b);

  /** The parts of the result. */
  abstract List<Geometry> overlay(SetOperation operation, Shape a, Shape b);

  abstract boolean areValid(Shape polygons);

  abstract boolean areSimple(Shape lines);

  /** The distance to the nearest edge or point of a shape, or {@code limit} if none is nearer. */
  abstract double distanceToEdges(Coordinate point, Shape shape, double limit);
}
