package io.polarj.engine.codec.spatial;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.NullMarked;

/** Reads the vertices of a geometry value, which is a 4-byte SRID followed by WKB. */
@NullMarked
final class Vertices {
  private static final int HEADER_BYTES = 1 + Integer.BYTES;
  private static final int VERTEX_BYTES = 2 * Double.BYTES;

  /** Receives the vertices in their stored order. */
  interface Visitor {
    /** {@code connected} is true if an edge leads here from the previous vertex. */
    void vertex(double x, double y, boolean connected);
  }

  private Vertices() {}

  /** Returns false if the value is malformed, possibly after visiting some vertices. */
  static boolean visit(byte[] value, Visitor visitor) {
    ByteBuffer in = ByteBuffer.wrap(value).position(Math.min(Integer.BYTES, value.length));
    // The members of a collection follow it directly, so nesting needs only a count.
    for (long pending = 1; pending > 0; pending--) {
      if (in.remaining() < HEADER_BYTES + Integer.BYTES) {
        return false;
      }
      in.order(in.get() == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
      boolean valid =
          switch (in.getInt()) {
            case 1 -> path(in, 1, visitor);
            case 2 -> path(in, count(in), visitor);
            case 3 -> rings(in, visitor);
            case 4, 5, 6, 7 -> {
              pending += count(in);
              yield true;
            }
            default -> false;
          };
      if (!valid) {
        return false;
      }
    }
    return !in.hasRemaining();
  }

  private static boolean rings(ByteBuffer in, Visitor visitor) {
    for (long rings = count(in); rings > 0; rings--) {
      if (in.remaining() < Integer.BYTES || !path(in, count(in), visitor)) {
        return false;
      }
    }
    return true;
  }

  private static boolean path(ByteBuffer in, long vertices, Visitor visitor) {
    if (vertices * VERTEX_BYTES > in.remaining()) {
      return false;
    }
    for (int i = 0; i < vertices; i++) {
      double x = in.getDouble();
      double y = in.getDouble();
      if (!Double.isFinite(x) || !Double.isFinite(y)) {
        return false;
      }
      visitor.vertex(x, y, i > 0);
    }
    return true;
  }

  private static long count(ByteBuffer in) {
    return Integer.toUnsignedLong(in.getInt());
  }
}
