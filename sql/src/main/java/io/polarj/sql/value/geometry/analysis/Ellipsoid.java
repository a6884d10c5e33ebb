package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/** Computes in a geographic system, where edges are geodesics. */
@NullMarked
final class Ellipsoid extends Space {
  private final ReferenceSystem.Geographic system;

  Ellipsoid(ReferenceSystem.Geographic system, Budget budget) {
    super(budget);
    this.system = system;
  }

  @Override
  public double distance(Coordinate a, Coordinate b) {
    return Arc.distance(system.ellipsoid(), degrees(a), degrees(b));
  }

  @Override
  Box position(Coordinate point) {
    return Arc.position(system.ellipsoid(), degrees(point));
  }

  @Override
  double lowerBound(double chord) {
    return Arc.minLength(system.ellipsoid(), Math.max(0, chord - Arc.TOLERANCE));
  }

  @Override
  public double area(Shape polygons) {
    return polygons.geodesic(budget).unambiguous().paths().stream()
        .mapToDouble(ring -> ring.role() == GeodesicPath.Role.HOLE ? -ring.area() : ring.area())
        .sum();
  }

  @Override
  public boolean isCounterClockwise(Coordinate[] ring) {
    List<Coordinate> vertices = Stream.of(ring).map(this::degrees).toList();
    return new GeodesicPath(GeodesicPath.Role.SHELL, 0, vertices, system.ellipsoid(), budget)
        .enclosesLeft();
  }

  @Override
  Coordinate between(Coordinate from, Coordinate to, double fraction) {
    Arc arc = new Arc(system.ellipsoid(), degrees(from), degrees(to));
    return Arc.fromDegrees(arc.at(fraction * arc.length()), system);
  }

  @Override
  boolean relate(Relation relation, Shape a, Shape b) {
    return GeodesicRelate.holds(relation, a, b, budget);
  }

  @Override
  List<Geometry> overlay(SetOperation operation, Shape a, Shape b) {
    return GeodesicOverlay.apply(operation, a, b, budget);
  }

  @Override
  boolean areValid(Shape polygons) {
    return GeodesicValidity.areValid(polygons.geodesic(budget), budget);
  }

  @Override
  boolean areSimple(Shape lines) {
    return GeodesicValidity.areSimple(lines.geodesic(budget), budget);
  }

  @Override
  double distanceToEdges(Coordinate point, Shape shape, double limit) {
    return shape.geodesic(budget).unambiguous().distance(degrees(point), limit, budget);
  }

  private Coordinate degrees(Coordinate point) {
    return Arc.inDegrees(point, system);
  }
}
