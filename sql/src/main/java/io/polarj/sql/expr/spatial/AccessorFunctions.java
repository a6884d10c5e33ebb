package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.GEOMETRY;
import static io.polarj.sql.expr.spatial.SpatialFunctions.ONE;
import static io.polarj.sql.expr.spatial.SpatialFunctions.define;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryCollection;
import org.locationtech.jts.geom.GeometryFilter;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.MultiLineString;
import org.locationtech.jts.geom.Polygon;

/**
 * Functions that read or replace a property of a geometry. Those that do not interpret coordinates
 * accept any SRID, so that values with an unknown one stay readable.
 */
@NullMarked
final class AccessorFunctions {
  private static final List<Coercion> INDEXED = List.of(Coercion.BYTES, Coercion.INTEGER);

  private AccessorFunctions() {}

  static void register() {

    registerCoordinates();
    registerProperties();
    registerMembers();
  }

  private static void registerCoordinates() {
    coordinate("ST_X", (_, system) -> !AxisOrder.SRID_DEFINED.swaps(system));
    coordinate("ST_Y", (_, system) -> AxisOrder.SRID_DEFINED.swaps(system));
    coordinate("ST_LONGITUDE", (call, system) -> isGeographic(call, system));
    coordinate("ST_LATITUDE", (call, system) -> !isGeographic(call, system));
    define(
        "ST_SRID",
        types -> types.size() == 1 ? MySqlTypes.BIGINT : GEOMETRY,
        1,
        INDEXED,
        AccessorFunctions::srid);
    define(
        "ST_SWAPXY",
        GEOMETRY,
        ONE,
        call -> {
          Geometry geometry = call.geometry(0);
          Geometries.swapAxes(geometry);
          return Geometries.encode(geometry, geometry.getSRID());
        });
  }

  /** Defines a function that reads a coordinate of a point, or sets it to a second argument. */
  private static void coordinate(String name, BiPredicate<SpatialCall, ReferenceSystem> isStoredX) {
    define(
        name,
        types -> types.size() == 1 ? MySqlTypes.DOUBLE : GEOMETRY,
        1,
        List.of(Coercion.BYTES, Coercion.DOUBLE),
        call -> {
          Shape point = call.checked(call.geometry(0));
          call.require(GeometryType.POINT, point.geometry(), "POINT");
          int axis = isStoredX.test(call, point.system()) ? Coordinate.X : Coordinate.Y;
          Coordinate coordinate = point.geometry().getCoordinate();
          if (!call.has(1)) {
            return coordinate.getOrdinate(axis);
          }
          coordinate.setOrdinate(axis, call.number(1));
          if (point.system() instanceof ReferenceSystem.Geographic geographic) {
            geographic.checkInput(point.geometry(), call.function());
          }
          return call.result(point.geometry(), point.system());
        });
  }

  /** Fails instead of returning false. */
  private static boolean isGeographic(SpatialCall call, ReferenceSystem system) {
    if (!(system instanceof ReferenceSystem.Geographic)) {
      throw SqlError.SRS_NOT_GEOGRAPHIC.with(call.function(), system.srid());
    }
    return true;
  }

  private static Object srid(SpatialCall call) {
    Geometry geometry = call.geometry(0);
    if (!call.has(1)) {
      long srid = Integer.toUnsignedLong(geometry.getSRID());
      if (!ReferenceSystems.isKnown(geometry.getSRID())) {
        call.warn(SpatialError.SRS_NOT_FOUND_WARNING, srid);
      }
      return srid;
    }
    geometry.setSRID(call.system(1).srid());
    return call.result(geometry, call.checked(geometry).system());
  }

  private static void registerProperties() {
    define(
        "ST_GEOMETRYTYPE",
        FunctionRegistry.text(15),
        1,
        ONE,
        call -> Geometries.type(call.geometry(0)).name());
    property("ST_ISEMPTY", Geometry.class, geometry -> geometry.isEmpty() ? 1 : 0);
    property("ST_DIMENSION", Geometry.class, AccessorFunctions::dimension);
    property("ST_NUMPOINTS", LineString.class, LineString::getNumPoints);
    property("ST_NUMGEOMETRIES", GeometryCollection.class, Geometry::getNumGeometries);
    property("ST_NUMINTERIORRINGS", Polygon.class, Polygon::getNumInteriorRing);
    FunctionRegistry.alias("ST_NUMINTERIORRING", "ST_NUMINTERIORRINGS");
    property(
        "ST_ISCLOSED",
        Geometry.class,
        geometry ->
            switch (geometry) {
              case LineString line -> line.isClosed() ? 1 : 0;
              case MultiLineString lines -> lines.isClosed() ? 1 : 0;
              default -> null;
            });
  }

  /** As in MySQL, it is NULL if any collection in the geometry is empty. */
  private static @Nullable Integer dimension(Geometry geometry) {
    boolean[] hasEmpty = {false};
    geometry.apply((GeometryFilter) member -> hasEmpty[0] |= member.getNumGeometries() == 0);
    return hasEmpty[0] ? null : geometry.getDimension();
  }

  /** The result is NULL for a geometry of another type. */
  private static <G extends Geometry> void property(
      String name, Class<G> type, Function<G, @Nullable Integer> property) {
    define(
        name,
        MySqlTypes.BIGINT,
        ONE,
        call -> {
          Geometry geometry = call.geometry(0);
          return type.isInstance(geometry) ? property.apply(type.cast(geometry)) : null;
        });
  }

  private static void registerMembers() {
    member("ST_STARTPOINT", LineString.class, ONE, (line, _) -> line.getStartPoint());
    member("ST_ENDPOINT", LineString.class, ONE, (line, _) -> line.getEndPoint());
    member("ST_EXTERIORRING", Polygon.class, ONE, (polygon, _) -> polygon.getExteriorRing());
    member(
        "ST_POINTN",
        LineString.class,
        INDEXED,
        (line, call) -> nth(call, line.getNumPoints(), line::getPointN));
    member(
        "ST_INTERIORRINGN",
        Polygon.class,
        INDEXED,
        (polygon, call) -> nth(call, polygon.getNumInteriorRing(), polygon::getInteriorRingN));
    member(
        "ST_GEOMETRYN",
        GeometryCollection.class,
        INDEXED,
        (members, call) -> nth(call, members.getNumGeometries(), members::getGeometryN));
  }

  private static @Nullable Geometry nth(SpatialCall call, int count, IntFunction<Geometry> member) {
    long number = call.integer(1);
    return number < 1 || number > count ? null : member.apply((int) number - 1);
  }

  private static <G extends Geometry> void member(
      String name,
      Class<G> type,
      List<Coercion> parameters,
      BiFunction<G, SpatialCall, @Nullable Geometry> select) {
    define(
        name,
        GEOMETRY,
        parameters,
        call -> {
          Geometry whole = call.geometry(0);
          Geometry member = type.isInstance(whole) ? select.apply(type.cast(whole), call) : null;
          return member == null ? null : Geometries.encode(member, whole.getSRID());
        });
  }
}
