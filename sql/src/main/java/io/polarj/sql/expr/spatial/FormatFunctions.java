package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.GEOMETRY;
import static io.polarj.sql.expr.spatial.SpatialFunctions.define;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SpatialError;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.Wkt;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Geometry;

/** Conversions from and to WKT and WKB. */
@NullMarked
final class FormatFunctions {
  /** Bounds the copies and objects that parsing creates, per character of WKT. */
  private static final long PARSED_FACTOR = 24;

  private FormatFunctions() {}

  static void register() {
    for (GeometryType type : GeometryType.values()) {
      names(type).forEach(name -> registerReaders(name, type));
    }
    FunctionRegistry.alias("ST_GEOMCOLLFROMTXT", "ST_GEOMCOLLFROMTEXT");
    List<Coercion> parameters = List.of(Coercion.BYTES, Coercion.TEXT);
    define(
        "ST_ASTEXT",
        FunctionRegistry.text(Integer.MAX_VALUE),
        1,
        parameters,
        call ->
            Wkt.format(
                exported(call),
                number -> {
                  call.budget().step();
                  return Values.toText(number);
                }));
    define(
        "ST_ASBINARY",
        FunctionRegistry.always(ColumnType.of(TypeKind.LONGBLOB)),
        1,
        parameters,
        call -> Geometries.toWkb(exported(call)));
    FunctionRegistry.alias("ST_ASWKT", "ST_ASTEXT");
    FunctionRegistry.alias("ST_ASWKB", "ST_ASBINARY");
  }

  private static List<String> names(GeometryType type) {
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

  private static void registerReaders(String name, GeometryType type) {
    define(
        "ST_" + name + "FROMTEXT",
        FunctionRegistry.always(GEOMETRY),
        1,
        List.of(Coercion.TEXT, Coercion.INTEGER, Coercion.TEXT),
        call -> {
          call.budget().reserve(PARSED_FACTOR * call.text(0).length());
          return imported(call, Wkt.parse(call.text(0), call.function()), type, "WKT");
        });
    define(
        "ST_" + name + "FROMWKB",
        FunctionRegistry.always(GEOMETRY),
        1,
        List.of(Coercion.BYTES, Coercion.INTEGER, Coercion.TEXT),
        call -> {
          call.expectDecoded(call.bytes(0));
          return imported(call, Geometries.fromWkb(call.bytes(0), call.function()), type, "WKB");
        });
  }

  private static byte[] imported(
      SpatialCall call, Geometry geometry, GeometryType type, String form) {
    call.require(type, geometry, form);
    ReferenceSystem system = call.has(1) ? call.system(1) : ReferenceSystems.get(0);
    if (AxisOrder.of(call, 2).swaps(system)) {
      Geometries.swapAxes(geometry);
    }
    if (system instanceof ReferenceSystem.Geographic geographic) {
      geographic.checkInput(geometry, call.function());
    }
    return Geometries.encode(geometry, system.srid());
  }

  /** A value with an unknown SRID is written in its stored order. */
  private static Geometry exported(SpatialCall call) {
    Geometry geometry = call.geometry(0);
    ReferenceSystem system = ReferenceSystems.find(geometry.getSRID());
    if (AxisOrder.of(call, 1).swaps(system)) {
      Geometries.swapAxes(geometry);
    }
    if (system == null) {
      call.warn(SpatialError.SRS_NOT_FOUND_AXIS_ORDER, Integer.toUnsignedLong(geometry.getSRID()));
    }
    return geometry;
  }
}
