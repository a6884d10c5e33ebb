package io.polarj.sql.expr.spatial;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SpatialError;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.geometry.analysis.BufferStyle;
import io.polarj.sql.value.geometry.analysis.BufferStyle.Kind;
import io.polarj.sql.value.geometry.analysis.BufferStyle.Strategy;
import io.polarj.sql.value.geometry.analysis.Buffers;
import io.polarj.sql.value.geometry.analysis.Shape;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.locationtech.jts.geom.Point;

/** ST_Buffer and ST_Buffer_Strategy. A strategy is a little-endian code followed by a double. */
@NullMarked
final class BufferFunctions {
  private static final int STRATEGY_BYTES = Integer.BYTES + Double.BYTES;

  /** MySQL's default for max_points_in_geometry. */
  private static final int MAX_POINTS = 65_536;

  private BufferFunctions() {}

  static void register() {
    SpatialFunctions.define(
        "ST_BUFFER_STRATEGY",
        FunctionRegistry.always(
            new ColumnType(TypeKind.VARBINARY, false, 16, 0, Collation.BINARY, List.of())),
        1,
        List.of(Coercion.TEXT, Coercion.DOUBLE),
        BufferFunctions::strategy);
    SpatialFunctions.define(
        "ST_BUFFER",
        FunctionRegistry.always(SpatialFunctions.GEOMETRY),
        2,
        List.of(Coercion.BYTES, Coercion.DOUBLE, Coercion.BYTES, Coercion.BYTES, Coercion.BYTES),
        BufferFunctions::buffer);
  }

  private static byte[] strategy(SpatialCall call) {
    Kind kind =
        Stream.of(Kind.values())
            .filter(candidate -> candidate.name().equalsIgnoreCase(call.text(0)))
            .findAny()
            .orElseThrow(call::wrongArguments);
    if (kind.hasValue() != call.has(1)) {
      throw call.wrongArguments();
    }
    return ByteBuffer.allocate(STRATEGY_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(kind.ordinal() + 1)
        .putDouble(checked(call, kind, call.has(1) ? call.number(1) : 0).value())
        .array();
  }

  private static Strategy checked(SpatialCall call, Kind kind, double value) {
    if (kind.hasValue() && (value <= 0 || !Double.isFinite(value))) {
      throw call.wrongArguments();
    }
    if (kind != Kind.JOIN_MITER && value > MAX_POINTS) {
      throw SpatialError.TOO_MANY_POINTS.with("points_per_circle", MAX_POINTS, call.function());
    }
    return new Strategy(kind, value);
  }

  private static Strategy decode(SpatialCall call, byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int code = bytes.length == STRATEGY_BYTES ? in.getInt() : 0;
    if (code < 1 || code > Kind.values().length) {
      throw call.wrongArguments();
    }
    return checked(call, Kind.values()[code - 1], in.getDouble());
  }

  private static byte[] buffer(SpatialCall call) {
    Shape shape = call.shape(0);
    double distance = call.number(1);
    BufferStyle style = style(call);
    if (shape.isEmpty() || distance == 0) {
      return call.bytes(0);
    }
    boolean geographic = shape.system() instanceof ReferenceSystem.Geographic;
    if (geographic && !(shape.geometry() instanceof Point)) {
      throw call.notImplemented(shape);
    }
    if ((geographic && call.has(2)) || !fits(style, distance, shape)) {
      throw call.wrongArguments();
    }
    return call.result(new Buffers(distance, style, call.budget()).around(shape), shape.system());
  }

  /** Each of the three aspects can be given once. */
  private static BufferStyle style(SpatialCall call) {
    BufferStyle style = BufferStyle.DEFAULT;
    Set<Integer> aspects = new HashSet<>();
    for (int i = 2; call.has(i); i++) {
      Strategy strategy = decode(call, call.bytes(i));
      if (!aspects.add(strategy.kind().ordinal() / 2)) {
        throw call.wrongArguments();
      }
      style = style.with(strategy);
    }
    return style;
  }

  /** Whether the shape has what each given strategy applies to, and an area if it is to shrink. */
  private static boolean fits(BufferStyle style, double distance, Shape shape) {
    boolean point = style.point() != BufferStyle.DEFAULT.point();
    boolean end = style.end() != BufferStyle.DEFAULT.end();
    boolean join = style.join() != BufferStyle.DEFAULT.join();
    return switch (Geometries.type(shape.geometry())) {
      case POINT, MULTIPOINT -> distance > 0 && !end && !join;
      case LINESTRING, MULTILINESTRING -> distance > 0 && !point;
      case POLYGON, MULTIPOLYGON -> !point && !end;
      case GEOMCOLLECTION, GEOMETRY -> distance > 0 || shape.dimension() == 2;
    };
  }
}
