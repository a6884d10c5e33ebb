package io.polarj.sql.expr.builtin;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.ReferenceSystems;
import io.polarj.sql.value.geometry.Wkt;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Locale;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** Functions that construct, convert and inspect geometry values. */
public final class GeometryFunctions {
  private static final ColumnType GEOMETRY = GeometryType.GEOMETRY.columnType();

  /** MySQL's other spatial functions. They are refused as unsupported instead of unknown. */
  private static final String UNSUPPORTED =
      """
      GEOMCOLLECTION GEOMETRYCOLLECTION LINESTRING MULTILINESTRING MULTIPOINT MULTIPOLYGON POLYGON
      MBRCONTAINS MBRCOVEREDBY MBRCOVERS MBRDISJOINT MBREQUALS MBRINTERSECTS MBROVERLAPS
      MBRTOUCHES MBRWITHIN ST_AREA ST_ASGEOJSON ST_BUFFER ST_BUFFER_STRATEGY ST_CENTROID
      ST_COLLECT ST_CONTAINS ST_CONVEXHULL ST_CROSSES ST_DIFFERENCE ST_DIMENSION ST_DISJOINT
      ST_DISTANCE ST_DISTANCE_SPHERE ST_ENDPOINT ST_ENVELOPE ST_EQUALS ST_EXTERIORRING
      ST_FRECHETDISTANCE ST_GEOHASH ST_GEOMETRYN ST_GEOMFROMGEOJSON ST_HAUSDORFFDISTANCE
      ST_INTERIORRINGN ST_INTERSECTION ST_INTERSECTS ST_ISCLOSED ST_ISEMPTY ST_ISSIMPLE ST_ISVALID
      ST_LATFROMGEOHASH ST_LENGTH ST_LINEINTERPOLATEPOINT ST_LINEINTERPOLATEPOINTS
      ST_LONGFROMGEOHASH ST_MAKEENVELOPE ST_NUMGEOMETRIES ST_NUMINTERIORRING ST_NUMINTERIORRINGS
      ST_NUMPOINTS ST_OVERLAPS ST_POINTATDISTANCE ST_POINTFROMGEOHASH ST_POINTN ST_SIMPLIFY
      ST_STARTPOINT ST_SWAPXY ST_SYMDIFFERENCE ST_TOUCHES ST_TRANSFORM ST_UNION ST_VALIDATE
      ST_WITHIN
      """;

  /** {@code function} is the name for error messages. */
  private interface Body {
    Object apply(Object[] arguments, String function);
  }

  private GeometryFunctions() {}

  public static void register() {
    for (GeometryType type : GeometryType.values()) {
      for (String name : constructorNames(type)) {
        registerConstructors(name, type);
      }
    }
    registerConversions();
    registerAccessors();
    for (String name : UNSUPPORTED.strip().split("\\s+", -1)) {
      FunctionRegistry.strict(
          name,
          0,
          -1,
          _ -> {
            throw SqlError.NOT_SUPPORTED_YET.with("spatial analysis: " + name);
          },
          null);
    }
  }

  private static List<String> constructorNames(GeometryType type) {
    return switch (type) {
      case GEOMETRY -> List.of("GEOMETRY", "GEOM");
      case POINT -> List.of("POINT");
      case LINESTRING -> List.of("LINESTRING", "LINE");
      case POLYGON -> List.of("POLYGON", "POLY");
      case MULTIPOINT -> List.of("MULTIPOINT", "MPOINT");
      case MULTILINESTRING -> List.of("MULTILINESTRING", "MLINE");
      case MULTIPOLYGON -> List.of("MULTIPOLYGON", "MPOLY");
      case GEOMCOLLECTION -> List.of("GEOMETRYCOLLECTION", "GEOMCOLL");
    };
  }

  private static void registerConstructors(String name, GeometryType type) {
    define(
        "ST_" + name + "FROMTEXT",
        FunctionRegistry.always(GEOMETRY),
        List.of(Coercion.TEXT, Coercion.INTEGER, Coercion.TEXT),
        (a, function) ->
            imported(
                require(type, Wkt.parse((String) a[0], function), "WKT", function), a, function));
    define(
        "ST_" + name + "FROMWKB",
        FunctionRegistry.always(GEOMETRY),
        List.of(Coercion.BYTES, Coercion.INTEGER, Coercion.TEXT),
        (a, function) ->
            imported(
                require(type, Geometries.fromWkb((byte[]) a[0], function), "WKB", function),
                a,
                function));
  }

  private static void registerConversions() {
    CallCompiler.define(
        "POINT",
        FunctionRegistry.always(GeometryType.POINT.columnType()),
        List.of(Coercion.DOUBLE, Coercion.DOUBLE),
        (a, _) ->
            Geometries.encode(
                new GeometryFactory().createPoint(new Coordinate((Double) a[0], (Double) a[1]))));
    List<Coercion> parameters = List.of(Coercion.BYTES, Coercion.TEXT);
    define(
        "ST_ASTEXT",
        FunctionRegistry.text(Integer.MAX_VALUE),
        parameters,
        (a, function) -> Wkt.format(exported(a, function), Values::toText));
    define(
        "ST_ASBINARY",
        FunctionRegistry.always(ColumnType.of(TypeKind.LONGBLOB)),
        parameters,
        (a, function) -> Geometries.toWkb(exported(a, function)));
    FunctionRegistry.alias("ST_ASWKT", "ST_ASTEXT");
    FunctionRegistry.alias("ST_ASWKB", "ST_ASBINARY");
  }

  private static void registerAccessors() {
    List<Coercion> value = List.of(Coercion.BYTES);
    FunctionDef.TypeRule number = FunctionRegistry.always(MySqlTypes.DOUBLE);
    define("ST_X", number, value, (a, function) -> point(a, function).getCoordinate().x);
    define("ST_Y", number, value, (a, function) -> point(a, function).getCoordinate().y);
    define("ST_LATITUDE", number, value, (a, function) -> geographic(a, function).x);
    define("ST_LONGITUDE", number, value, (a, function) -> geographic(a, function).y);
    define(
        "ST_GEOMETRYTYPE",
        FunctionRegistry.text(15),
        value,
        (a, function) -> Geometries.type(Geometries.decode((byte[]) a[0], function)).name());
    define(
        "ST_SRID",
        types -> types.size() == 1 ? MySqlTypes.BIGINT : GEOMETRY,
        List.of(Coercion.BYTES, Coercion.INTEGER),
        GeometryFunctions::readOrSetSrid);
  }

  /** All parameters after the first are optional. */
  private static void define(
      String name, FunctionDef.TypeRule type, List<Coercion> parameters, Body body) {
    String function = name.toLowerCase(Locale.ROOT);
    FunctionRegistry.strict(
        name,
        1,
        parameters.size(),
        type,
        CallCompiler.of(parameters, (arguments, _) -> body.apply(arguments, function)));
  }

  private static byte[] imported(Geometry geometry, Object[] arguments, String function) {
    geometry.setSRID(arguments.length > 1 ? srid((Long) arguments[1], function) : 0);
    ReferenceSystems.reorder(geometry, arguments.length > 2 ? (String) arguments[2] : "", function);
    return Geometries.encode(ReferenceSystems.checked(geometry, function));
  }

  private static Geometry exported(Object[] arguments, String function) {
    return ReferenceSystems.reorder(
        Geometries.decode((byte[]) arguments[0], function),
        arguments.length > 1 ? (String) arguments[1] : "",
        function);
  }

  private static Object readOrSetSrid(Object[] arguments, String function) {
    Geometry geometry = Geometries.decode((byte[]) arguments[0], function);
    if (arguments.length == 1) {
      return Integer.toUnsignedLong(geometry.getSRID());
    }
    geometry.setSRID(srid((Long) arguments[1], function));
    return Geometries.encode(ReferenceSystems.checked(geometry, function));
  }

  private static int srid(long value, String function) {
    if (value >>> Integer.SIZE != 0) {
      throw SqlError.DATA_OUT_OF_RANGE.with("SRID", function);
    }
    return (int) value;
  }

  private static Geometry point(Object[] arguments, String function) {
    return require(GeometryType.POINT, exported(arguments, function), "POINT", function);
  }

  private static Coordinate geographic(Object[] arguments, String function) {
    Geometry point = point(arguments, function);
    if (!ReferenceSystems.isGeographic(point.getSRID())) {
      throw SqlError.SRS_NOT_GEOGRAPHIC.with(function, point.getSRID());
    }
    return point.getCoordinate();
  }

  private static Geometry require(
      GeometryType type, Geometry geometry, String form, String function) {
    if (!type.includes(Geometries.type(geometry))) {
      throw SqlError.UNEXPECTED_GEOMETRY_TYPE.with(form, Geometries.type(geometry), function);
    }
    return geometry;
  }
}
