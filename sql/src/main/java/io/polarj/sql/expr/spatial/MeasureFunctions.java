package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.define;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.analysis.LineSimilarity;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.analysis.Space;
import io.polarj.sql.value.geometry.analysis.UnitSphere;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.geometry.srs.Units;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import org.locationtech.jts.geom.MultiLineString;
import org.locationtech.jts.geom.MultiPoint;
import org.locationtech.jts.geom.MultiPolygon;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Distances, lengths and areas. */
@NullMarked
final class MeasureFunctions {
  /** MySQL's radius of the earth for SRID 0, in metres. */
  private static final double DEFAULT_RADIUS = 6_370_986;

  private static final FunctionDef.TypeRule DOUBLE = FunctionRegistry.always(MySqlTypes.DOUBLE);

  private interface Distance {
    double between(SpatialCall call, Shape a, Shape b);
  }

  private MeasureFunctions() {}

  static void register() {
    defineDistance("ST_DISTANCE", (call, a, b) -> call.space(a).distance(a, b));
    defineDistance("ST_FRECHETDISTANCE", MeasureFunctions::frechet);
    defineDistance("ST_HAUSDORFFDISTANCE", MeasureFunctions::hausdorff);
    define(
        "ST_DISTANCE_SPHERE",
        DOUBLE,
        2,
        List.of(Coercion.BYTES, Coercion.BYTES, Coercion.DOUBLE),
        MeasureFunctions::onSphere);
    define(
        "ST_LENGTH", DOUBLE, 1, List.of(Coercion.BYTES, Coercion.TEXT), MeasureFunctions::length);
    define("ST_AREA", MySqlTypes.DOUBLE, SpatialFunctions.ONE, MeasureFunctions::area);
  }

  private static void defineDistance(String name, Distance distance) {
    define(
        name,
        DOUBLE,
        2,
        List.of(Coercion.BYTES, Coercion.BYTES, Coercion.TEXT),
        call -> {
          Shape a = call.shape(0);
          Shape b = call.secondShape(a);
          if (a.isEmpty() || b.isEmpty()) {
            return null;
          }
          double result = distance.between(call, a, b);
          if (!Double.isFinite(result)) {
            throw call.invalid();
          }
          return inUnit(call, 2, result, a.system());
        });
  }

  private static double frechet(SpatialCall call, Shape a, Shape b) {
    if (!(a.geometry() instanceof LineString && b.geometry() instanceof LineString)) {
      throw call.notImplemented(a, b);
    }
    return LineSimilarity.frechet(call.space(a), vertices(a), vertices(b));
  }

  private static double hausdorff(SpatialCall call, Shape a, Shape b) {
    Geometry first = a.geometry();
    Geometry second = b.geometry();
    Space space = call.space(a);
    if ((first instanceof Point && second instanceof MultiPoint)
        || (first instanceof MultiPoint && second instanceof Point)) {
      return space.distance(a, b);
    }
    if (first instanceof MultiPoint && second instanceof MultiPoint) {
      return LineSimilarity.hausdorff(space, vertices(a), List.<Coordinate[]>of(vertices(b)));
    }
    if (!isLinear(first) || !isLinear(second)) {
      throw call.notImplemented(a, b);
    }
    // MySQL takes the largest distance over all pairs of lines, and starts from a single line.
    boolean swaps = first instanceof MultiLineString && second instanceof LineString;
    return LineSimilarity.hausdorff(
        space,
        vertices(swaps ? b : a),
        (swaps ? a : b).parts().stream().map(Geometry::getCoordinates).toList());
  }

  private static Coordinate[] vertices(Shape shape) {
    return shape.geometry().getCoordinates();
  }

  private static boolean isLinear(Geometry geometry) {
    return geometry instanceof LineString || geometry instanceof MultiLineString;
  }

  private static boolean isPoints(Geometry geometry) {
    return geometry instanceof Point || geometry instanceof MultiPoint;
  }

  private static @Nullable Double length(SpatialCall call) {
    Shape shape = call.shape(0);
    if (!isLinear(shape.geometry())) {
      return null;
    }
    double sum = 0;
    for (Geometry line : shape.parts()) {
      sum += call.space(shape).length(line.getCoordinates());
    }
    return inUnit(call, 1, finite(call, sum, "Length"), shape.system());
  }

  private static double area(SpatialCall call) {
    Shape shape = call.shape(0);
    if (!(shape.geometry() instanceof Polygon || shape.geometry() instanceof MultiPolygon)) {
      throw call.unexpected(shape.geometry(), "POLYGON/MULTIPOLYGON");
    }
    return finite(call, call.space(shape).area(shape), "Result");
  }

  private static double finite(SpatialCall call, double value, String name) {
    if (!Double.isFinite(value)) {
      throw SqlError.DATA_OUT_OF_RANGE.with(name, call.function());
    }
    return value;
  }

  /** Converts a length to the unit that an optional argument names. */
  private static double inUnit(SpatialCall call, int index, double length, ReferenceSystem system) {
    if (!call.has(index)) {
      return length;
    }
    double metres =
        switch (system) {
          case ReferenceSystem.Unitless _ ->
              throw SpatialError.NO_LENGTH_UNIT.with(call.function(), call.text(index));
          case ReferenceSystem.Projected projected -> length * projected.metresPerUnit();
          case ReferenceSystem.Geographic _ -> length;
        };
    return finite(call, metres / Units.metres(call.text(index)), "Result");
  }

  /** Coordinates in SRID 0 count as longitude and latitude in degrees. */
  private static double onSphere(SpatialCall call) {
    Shape a = call.shape(0);
    Shape b = call.secondShape(a);
    ReferenceSystem.Geographic system = ReferenceSystems.WGS_84;
    double radius = DEFAULT_RADIUS;
    if (a.system() instanceof ReferenceSystem.Geographic own) {
      system = own;
      double major = own.ellipsoid().EquatorialRadius();
      radius = (2 * major + major * (1 - own.ellipsoid().Flattening())) / 3;
    }
    if (call.has(2)) {
      radius = call.number(2);
      if (radius <= 0) {
        throw SpatialError.NONPOSITIVE_RADIUS.with(call.function());
      }
    }
    if (a.system() instanceof ReferenceSystem.Projected
        || !isPoints(a.geometry())
        || !isPoints(b.geometry())) {
      throw call.notImplemented(a, b);
    }
    if (a.system() instanceof ReferenceSystem.Unitless) {
      system.checkHalfOpen(a.geometry(), call.function());
      system.checkHalfOpen(b.geometry(), call.function());
    }
    double angle = new UnitSphere(system).angle(vertices(a), vertices(b), call.budget());
    return finite(call, radius * angle, "Result");
  }
}
