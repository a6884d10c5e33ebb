package io.polarj.sql.expr.spatial;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.analysis.Assembly;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.analysis.Space;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexCall;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryCollection;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** CAST to a geometry type. It keeps the SRID and every vertex, or fails. */
@NullMarked
public final class GeometryCast {
  private final Shape shape;
  private final GeometryType target;
  private final Space space;

  private GeometryCast(SpatialCall call, GeometryType target) {
    this.target = target;
    shape = call.checked(call.geometry(0));
    space = call.space(shape);
  }

  /** Whether a cast to the type converts. A cast to GEOMETRY is implicit, and keeps the value. */
  public static boolean converts(ColumnType type) {
    return type.kind() == TypeKind.GEOMETRY && GeometryType.of(type) != GeometryType.GEOMETRY;
  }

  public static Expr compile(RexCall cast, Expr operand, ColumnType type) {
    GeometryType target = GeometryType.of(type);
    String name = target == GeometryType.GEOMCOLLECTION ? "GEOMETRYCOLLECTION" : target.name();
    return SpatialFunctions.compiler(
            "CAST_AS_" + name,
            SpatialFunctions.ONE,
            call -> {
              GeometryCast conversion = new GeometryCast(call, target);
              return call.result(conversion.convert(), conversion.shape.system());
            })
        .compile(cast, List.of(operand));
  }

  private Geometry convert() {
    Geometry geometry = oriented(shape.geometry());
    GeometryType source = Geometries.type(geometry);
    if (source == target) {
      return geometry;
    }
    List<Geometry> members = Geometries.members(geometry);
    boolean allPoints = all(members, Point.class);
    boolean allLines = all(members, LineString.class);
    boolean allPolygons = all(members, Polygon.class);
    boolean single = members.size() == 1;
    return switch (target) {
      case GEOMCOLLECTION, GEOMETRY -> Geometries.collection(target, members);
      case POINT -> when(allPoints && single, members::getFirst);
      case LINESTRING ->
          allLines && single
              ? members.getFirst()
              : when(
                  source == GeometryType.MULTIPOINT
                      ? !single
                      : source == GeometryType.POLYGON && hasNoHoles(geometry),
                  () -> Geometries.FACTORY.createLineString(geometry.getCoordinates()));
      case POLYGON ->
          allPolygons && single
              ? members.getFirst()
              : when(allLines && source != GeometryType.GEOMCOLLECTION, () -> polygon(members));
      case MULTIPOINT ->
          when(
              allPoints || source == GeometryType.LINESTRING,
              () -> Geometries.FACTORY.createMultiPointFromCoords(geometry.getCoordinates()));
      case MULTILINESTRING ->
          when(
              allLines
                  || source == GeometryType.POLYGON
                  || (source == GeometryType.MULTIPOLYGON
                      && members.stream().allMatch(GeometryCast::hasNoHoles)),
              () -> lines(members));
      case MULTIPOLYGON ->
          source == GeometryType.MULTILINESTRING
              ? Geometries.collection(
                  target, members.stream().map(line -> polygon(List.of(line))).toList())
              : when(allPolygons, () -> Geometries.collection(target, members));
    };
  }

  private Geometry oriented(Geometry geometry) {
    return switch (geometry) {
      case Polygon polygon -> new Assembly(space).oriented(polygon);
      case GeometryCollection _ ->
          Geometries.collection(
              Geometries.type(geometry),
              Geometries.members(geometry).stream().map(this::oriented).toList());
      default -> geometry;
    };
  }

  private static boolean all(List<Geometry> members, Class<? extends Geometry> type) {
    return !members.isEmpty() && members.stream().allMatch(type::isInstance);
  }

  private static boolean hasNoHoles(Geometry polygon) {
    return ((Polygon) polygon).getNumInteriorRing() == 0;
  }

  private static Geometry lines(List<Geometry> members) {
    return Geometries.FACTORY.createMultiLineString(
        members.stream()
            .flatMap(member -> Geometries.paths(member).stream())
            .map(Geometries.FACTORY::createLineString)
            .toArray(LineString[]::new));
  }

  /** The shell must run counter-clockwise, and the holes clockwise. */
  private Geometry polygon(List<Geometry> lines) {
    List<Coordinate[]> rings = lines.stream().map(Geometry::getCoordinates).toList();
    if (!rings.stream().allMatch(CoordinateArrays::isRing)) {
      throw failure(SpatialError.INVALID_CAST);
    }
    for (int i = 0; i < rings.size(); i++) {
      if (space.isCounterClockwise(rings.get(i)) != (i == 0)) {
        throw failure(SpatialError.INVALID_CAST_DIRECTION);
      }
    }
    return Geometries.polygon(rings);
  }

  private Geometry when(boolean possible, Supplier<Geometry> result) {
    if (!possible) {
      throw failure(SpatialError.INVALID_CAST);
    }
    return result.get();
  }

  private SqlException failure(SpatialError error) {
    return error.with(Geometries.type(shape.geometry()), target);
  }
}
