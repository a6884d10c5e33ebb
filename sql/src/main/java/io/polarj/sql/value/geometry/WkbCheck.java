package io.polarj.sql.value.geometry;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Validates WKB by MySQL's rules before JTS reads it. JTS would repair open rings, accept other
 * dialects and trailing bytes, and nest without a limit.
 */
final class WkbCheck {
  static final int MAX_DEPTH = 64;
  private static final int POINT_BYTES = 2 * Double.BYTES;

  private WkbCheck() {}

  /** Whether the remaining bytes are exactly one two-dimensional geometry of that type. */
  static boolean isValid(ByteBuffer wkb, GeometryType expected) {
    try {
      return geometry(wkb, expected, 0) && !wkb.hasRemaining();
    } catch (BufferUnderflowException truncated) {
      return false;
    }
  }

  private static boolean geometry(ByteBuffer in, GeometryType expected, int depth) {
    byte order = in.get();
    in.order(order == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    GeometryType type = GeometryType.ofCode(in.getInt());
    if ((order != 0 && order != 1)
        || type == null
        || !expected.includes(type)
        || depth > MAX_DEPTH) {
      return false;
    }
    return switch (type) {
      case GEOMETRY -> false;
      case POINT -> point(in);
      case LINESTRING -> list(in, 2, () -> point(in));
      case POLYGON -> list(in, 1, () -> ring(in));
      case MULTIPOINT -> list(in, 1, () -> geometry(in, GeometryType.POINT, depth));
      case MULTILINESTRING -> list(in, 1, () -> geometry(in, GeometryType.LINESTRING, depth));
      case MULTIPOLYGON -> list(in, 1, () -> geometry(in, GeometryType.POLYGON, depth));
      case GEOMCOLLECTION -> list(in, 0, () -> geometry(in, GeometryType.GEOMETRY, depth + 1));
    };
  }

  private static boolean list(ByteBuffer in, int minCount, BooleanSupplier element) {
    int count = in.getInt();
    return count >= minCount && IntStream.range(0, count).allMatch(_ -> element.getAsBoolean());
  }

  private static boolean point(ByteBuffer in) {
    double x = in.getDouble();
    double y = in.getDouble();
    return Double.isFinite(x) && Double.isFinite(y);
  }

  private static boolean ring(ByteBuffer in) {
    int first = in.position() + Integer.BYTES;
    if (!list(in, 4, () -> point(in))) {
      return false;
    }
    int last = in.position() - POINT_BYTES;
    return in.getDouble(first) == in.getDouble(last)
        && in.getDouble(first + Double.BYTES) == in.getDouble(last + Double.BYTES);
  }
}
