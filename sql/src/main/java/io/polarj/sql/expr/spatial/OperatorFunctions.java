package io.polarj.sql.expr.spatial;

import static io.polarj.sql.expr.spatial.SpatialFunctions.GEOMETRY;
import static io.polarj.sql.expr.spatial.SpatialFunctions.ONE;
import static io.polarj.sql.expr.spatial.SpatialFunctions.define;

import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.analysis.ConvexHulls;
import io.polarj.sql.value.geometry.analysis.LineWalk;
import io.polarj.sql.value.geometry.analysis.SetOperation;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.analysis.Simplification;
import io.polarj.sql.value.geometry.analysis.Validity;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.Transformation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;

/** Functions that validate a geometry, or derive a new one from it. */
@NullMarked
final class OperatorFunctions {
  private static final List<Coercion> WITH_NUMBER = List.of(Coercion.BYTES, Coercion.DOUBLE);
  private static final int BYTES_PER_POINT = 300;

  /** The transformation that a call site used last. */
  private static final class RecentTransformation {
    @Nullable Transformation transformation;
  }

  private OperatorFunctions() {}

  static void register() {
    for (SetOperation operation : SetOperation.values()) {
      define("ST_" + operation, GEOMETRY, SpatialFunctions.TWO, call -> combine(call, operation));
    }
    cartesian("ST_ENVELOPE", (_, shape) -> envelope(shape));
    cartesian("ST_CENTROID", (_, shape) -> shape.isEmpty() ? null : shape.geometry().getCentroid());
    cartesian(
        "ST_CONVEXHULL",
        (call, shape) -> shape.isEmpty() ? null : new ConvexHulls(call.budget()).of(shape));
    define("ST_SIMPLIFY", GEOMETRY, WITH_NUMBER, OperatorFunctions::simplify);
    define("ST_ISVALID", MySqlTypes.TRUTH, ONE, call -> Truth.of(test(call, Validity::isValid)));
    define("ST_ISSIMPLE", MySqlTypes.TRUTH, ONE, call -> Truth.of(test(call, Validity::isSimple)));
    define(
        "ST_VALIDATE", GEOMETRY, ONE, call -> test(call, Validity::isValid) ? call.bytes(0) : null);
    define("ST_POINTATDISTANCE", GEOMETRY, WITH_NUMBER, call -> pointAt(call, false));
    define("ST_LINEINTERPOLATEPOINT", GEOMETRY, WITH_NUMBER, call -> pointAt(call, true));
    define("ST_LINEINTERPOLATEPOINTS", GEOMETRY, WITH_NUMBER, OperatorFunctions::pointsAlong);
    define(
        "ST_TRANSFORM",
        GEOMETRY,
        List.of(Coercion.BYTES, Coercion.INTEGER),
        OperatorFunctions::transform);
  }

  private static byte[] combine(SpatialCall call, SetOperation operation) {
    Shape a = call.shape(0);
    Shape b = call.secondShape(a);
    return call.result(call.space(a).combine(operation, a, b), a.system());
  }

  /** Defines a function that MySQL does not implement for geographic systems. */
  private static void cartesian(
      String name, BiFunction<SpatialCall, Shape, @Nullable Geometry> body) {
    define(
        name,
        GEOMETRY,
        ONE,
        call -> {
          Shape shape = call.shape(0);
          if (shape.system() instanceof ReferenceSystem.Geographic) {
            throw call.notImplemented(shape);
          }
          Geometry result = body.apply(call, shape);
          return result == null ? null : call.result(result, shape.system());
        });
  }

  private static Geometry envelope(Shape shape) {
    return shape.isEmpty()
        ? Geometries.FACTORY.createGeometryCollection()
        : Geometries.rectangle(shape.geometry().getEnvelopeInternal());
  }

  private static byte @Nullable [] simplify(SpatialCall call) {
    Shape shape = call.shape(0);
    if (shape.system() instanceof ReferenceSystem.Geographic) {
      throw SpatialError.NOT_IMPLEMENTED_FOR_GEOGRAPHIC.with(
          call.function(), Geometries.type(shape.geometry()) + ", ...");
    }
    if (call.number(1) <= 0) {
      throw call.wrongArguments();
    }
    Geometry result = new Simplification(call.number(1), call.budget()).apply(shape.geometry());
    return result == null ? null : call.result(result, shape.system());
  }

  private static boolean test(SpatialCall call, BiPredicate<Validity, Geometry> property) {
    Shape shape = call.shape(0);
    return property.test(new Validity(shape.system(), call.budget()), shape.geometry());
  }

  private static byte[] pointAt(SpatialCall call, boolean isFraction) {
    Shape line = line(call);
    Coordinate[] vertices = line.geometry().getCoordinates();
    double length = call.space(line).length(vertices);
    double distance = isFraction ? position(call, 1) * length : position(call, length);
    Coordinate point = new LineWalk(call.space(line), vertices).advanceTo(distance);
    return call.result(Geometries.FACTORY.createPoint(point), line.system());
  }

  private static byte[] pointsAlong(SpatialCall call) {
    Shape line = line(call);
    Coordinate[] vertices = line.geometry().getCoordinates();
    double fraction = position(call, 1);
    double interval = fraction * call.space(line).length(vertices);
    int count = interval == 0 ? 1 : (int) (1 / fraction + 1e-9);
    call.budget().reserve((long) BYTES_PER_POINT * count);
    LineWalk walk = new LineWalk(call.space(line), vertices);
    Coordinate[] points = new Coordinate[count];
    Arrays.setAll(points, i -> walk.advanceTo((i + 1) * interval));
    return call.result(Geometries.FACTORY.createMultiPointFromCoords(points), line.system());
  }

  private static Shape line(SpatialCall call) {
    Shape shape = call.shape(0);
    call.require(GeometryType.LINESTRING, shape.geometry(), "LINESTRING");
    return shape;
  }

  private static double position(SpatialCall call, double max) {
    if (call.number(1) < 0 || call.number(1) > max) {
      throw SqlError.DATA_OUT_OF_RANGE.with("Distance", call.function());
    }
    return call.number(1);
  }

  private static @Nullable Object transform(SpatialCall call) {
    Shape shape = call.checked(call.geometry(0));
    ReferenceSystem target = call.system(1);
    int source = shape.system().srid();
    if (source == target.srid()) {
      return call.bytes(0);
    }
    RecentTransformation recent = call.state(RecentTransformation.class, RecentTransformation::new);
    if (recent.transformation == null || !recent.transformation.converts(source, target.srid())) {
      recent.transformation = new Transformation(source, target.srid());
    }
    for (Coordinate point : shape.geometry().getCoordinates()) {
      call.budget().step();
      if (!recent.transformation.apply(point)) {
        return null;
      }
    }
    return call.result(shape.geometry(), target);
  }
}
