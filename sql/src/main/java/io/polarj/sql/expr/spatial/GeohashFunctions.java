package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.compiler;
import static io.polarj.sql.expr.spatial.SpatialFunctions.define;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geohash;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Point;

/** Conversions from and to geohashes. */
@NullMarked
final class GeohashFunctions {
  private static final int MAX_LENGTH = 100;

  /** MySQL ignores later characters. */
  private static final int MAX_DECODED_LENGTH = 433;

  private GeohashFunctions() {}

  static void register() {
    String name = "ST_GEOHASH";
    CallCompiler ofPoint =
        compiler(name, List.of(Coercion.BYTES, Coercion.INTEGER), GeohashFunctions::ofPoint);
    CallCompiler ofNumbers =
        compiler(
            name,
            List.of(Coercion.DOUBLE, Coercion.DOUBLE, Coercion.INTEGER),
            call -> encode(call, call.number(0), call.number(1)));
    CallCompiler either =
        (rex, operands) -> (operands.size() == 2 ? ofPoint : ofNumbers).compile(rex, operands);
    FunctionRegistry.strict(name, 2, 3, FunctionRegistry.text(MAX_LENGTH), either);
    List<Coercion> hash = List.of(Coercion.NONE);
    define("ST_LONGFROMGEOHASH", MySqlTypes.DOUBLE, hash, call -> decode(call, true).x);
    define("ST_LATFROMGEOHASH", MySqlTypes.DOUBLE, hash, call -> decode(call, true).y);
    define(
        "ST_POINTFROMGEOHASH",
        SpatialFunctions.GEOMETRY,
        List.of(Coercion.NONE, Coercion.INTEGER),
        call -> call.result(Geometries.FACTORY.createPoint(decode(call, false)), call.system(1)));
  }

  private static String ofPoint(SpatialCall call) {
    Shape shape = call.shape(0);
    if (!(shape.geometry() instanceof Point point)) {
      throw SpatialError.INCORRECT_TYPE.with("point", call.function());
    }
    if (shape.system().srid() != 0 && shape.system() != ReferenceSystems.WGS_84) {
      throw SpatialError.ONLY_SRID_0_AND_4326.with(call.function());
    }
    return encode(call, point.getX(), point.getY());
  }

  private static String encode(SpatialCall call, double longitude, double latitude) {
    long length = call.integer(call.count() - 1);
    requireInRange(call, Math.abs(longitude) <= 180, "longitude");
    requireInRange(call, Math.abs(latitude) <= 90, "latitude");
    requireInRange(call, length >= 1 && length <= MAX_LENGTH, "max geohash length");
    return Geohash.encode(longitude, latitude, (int) length);
  }

  private static void requireInRange(SpatialCall call, boolean inRange, String name) {
    if (!inRange) {
      throw SqlError.DATA_OUT_OF_RANGE.with(name, call.function());
    }
  }

  /** MySQL spells two of the functions in upper case in this error. */
  private static Coordinate decode(SpatialCall call, boolean upperCase) {
    String hash = call.string(0, "geohash");
    Coordinate centre =
        Geohash.decode(hash.substring(0, Math.min(hash.length(), MAX_DECODED_LENGTH)));
    if (centre == null) {
      String function = upperCase ? call.function().toUpperCase(Locale.ROOT) : call.function();
      throw SqlError.WRONG_VALUE_FOR_TYPE.with("geohash", hash, function);
    }
    return centre;
  }
}
