package io.polarj.sql.expr.spatial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.JsonArguments;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.GeoJsonReader;
import io.polarj.sql.value.geometry.GeoJsonWriter;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.json.JsonText;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;

/** Conversions from and to GeoJSON. */
@NullMarked
final class GeoJsonFunctions {
  private static final int WITH_BOX = 1;
  private static final int SHORT_CRS = 2;
  private static final int LONG_CRS = 4;

  private GeoJsonFunctions() {}

  static void register() {
    SpatialFunctions.define(
        "ST_ASGEOJSON",
        FunctionRegistry.always(ColumnType.of(TypeKind.JSON)),
        1,
        List.of(Coercion.BYTES, Coercion.INTEGER, Coercion.INTEGER),
        GeoJsonFunctions::write);
    SpatialFunctions.define(
        "ST_GEOMFROMGEOJSON",
        FunctionRegistry.always(SpatialFunctions.GEOMETRY),
        1,
        List.of(Coercion.NONE, Coercion.INTEGER, Coercion.INTEGER),
        GeoJsonFunctions::read);
  }

  private static String write(SpatialCall call) {
    int decimals = option(call, 1, "max decimal digits", 0, Integer.MAX_VALUE, Integer.MAX_VALUE);
    int options = option(call, 2, "options", 0, WITH_BOX | SHORT_CRS | LONG_CRS, 0);
    call.budget().reserve((long) GeoJsonWriter.MEMORY_FACTOR * call.bytes(0).length);
    Geometry geometry = Geometries.decode(call.bytes(0), call.function());
    ObjectNode document = new GeoJsonWriter(decimals, (options & WITH_BOX) != 0).write(geometry);
    if (options > WITH_BOX && geometry.getSRID() != 0) {
      String prefix = (options & LONG_CRS) != 0 ? "urn:ogc:def:crs:EPSG::" : "EPSG:";
      document
          .putObject("crs")
          .put("type", "name")
          .putObject("properties")
          .put("name", prefix + Integer.toUnsignedString(geometry.getSRID()));
    }
    return JsonText.print(document);
  }

  private static byte @Nullable [] read(SpatialCall call) {
    boolean dropsDimensions = option(call, 1, "option", 1, 4, 1) > 1;
    ReferenceSystem given = call.has(2) ? call.system(2) : null;
    String text = call.string(0, "geojson");
    // Once for the document, and once for the geometry.
    call.budget().reserve(2 * JsonText.treeBytes(text));
    JsonNode document =
        new JsonArguments(call.function(), List.of(ColumnType.of(TypeKind.LONGTEXT)), text)
            .document(0);
    GeoJsonReader reader = new GeoJsonReader(call.function(), dropsDimensions, given == null);
    Geometry geometry = reader.read(document);
    if (geometry == null) {
      return null;
    }
    ReferenceSystem system = given != null ? given : ReferenceSystems.get((int) reader.srid());
    if (system instanceof ReferenceSystem.Geographic geographic) {
      geographic.checkHalfOpen(geometry, call.function());
    }
    return call.result(geometry, system);
  }

  private static int option(
      SpatialCall call, int index, String name, int min, int max, int absent) {
    long value = call.has(index) ? call.integer(index) : absent;
    if (value < min || value > max) {
      throw SqlError.WRONG_VALUE_FOR_TYPE.with(name, value, call.function());
    }
    return (int) value;
  }
}
