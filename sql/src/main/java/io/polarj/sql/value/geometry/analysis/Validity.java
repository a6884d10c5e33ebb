package io.polarj.sql.value.geometry.analysis;

import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.MultiLineString;
import org.locationtech.jts.geom.MultiPoint;
import org.locationtech.jts.geom.MultiPolygon;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Whether geometries are valid or simple, as MySQL defines it. */
@NullMarked
public record Validity(ReferenceSystem system, Budget budget) {
  /** The members of a collection may overlap. */
  public boolean isValid(Geometry geometry) {
    budget.step();
    return switch (geometry) {
      case Point _ -> true;
      case LineString line -> Stream.of(line.getCoordinates()).anyMatch(differsFrom(line));
      case Polygon _, MultiPolygon _ -> space().areValid(new Shape(geometry, system));
      default -> Geometries.members(geometry).stream().allMatch(this::isValid);
    };
  }

  private static Predicate<Coordinate> differsFrom(LineString line) {
    return vertex -> !vertex.equals2D(line.getCoordinateN(0));
  }

  /** A repeated vertex makes a line or a polygon not simple. */
  public boolean isSimple(Geometry geometry) {
    Shape shape = new Shape(geometry, system);
    return switch (geometry) {
      case Point _ -> true;
      case MultiPoint points ->
          new HashSet<>(List.of(points.getCoordinates())).size() == points.getNumPoints();
      case LineString _, MultiLineString _ -> !repeatsVertex(shape) && space().areSimple(shape);
      case Polygon _, MultiPolygon _ -> !repeatsVertex(shape);
      default ->
          Geometries.members(geometry).stream().allMatch(this::isSimple)
              && meetOnlyAtBoundaries(Geometries.members(geometry));
    };
  }

  private static boolean repeatsVertex(Shape shape) {
    return shape.parts().stream()
        .flatMap(part -> Geometries.paths(part).stream())
        .anyMatch(CoordinateArrays::hasRepeatedPoints);
  }

  private boolean meetOnlyAtBoundaries(List<Geometry> members) {
    List<Shape> shapes =
        members.stream().filter(m -> !m.isEmpty()).map(m -> new Shape(m, system)).toList();
    if (shapes.isEmpty()) {
      return true;
    }
    Space space = space();
    List<Box> boxes = shapes.stream().map(shape -> shape.mbr(budget).box()).toList();
    BoxTree<Integer> tree =
        BoxTree.of(IntStream.range(0, shapes.size()).boxed().toList(), boxes::get, budget);
    return IntStream.range(0, shapes.size())
        .noneMatch(i ->
            tree.anyMatch(
                boxes.get(i),
                budget,
                j ->
                    j < i
                        && space.holds(Relation.INTERSECTS, shapes.get(j), shapes.get(i))
                        && !space.holds(Relation.TOUCHES, shapes.get(j), shapes.get(i))));
  }

  private Space space() {
    return Space.of(system, budget);
  }
}
