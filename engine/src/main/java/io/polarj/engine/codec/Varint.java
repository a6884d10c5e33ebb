package io.polarj.engine.codec;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Unsigned numbers in seven bits per byte, lowest first. The top bit means that more follow. */
public final class Varint {
  public static final int MAX_BYTES = 10;

  private Varint() {}

  public static int bytes(long value) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value | 1), 7);
  }

  public static void put(ByteBuffer out, long value) {
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      out.put((byte) (rest | 0x80));
    }
    out.put((byte) rest);
  }

  public static long get(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /** Reads a number of at most {@code limit}. A larger one counts as the end of the input. */
  public static int get(ByteBuffer in, int limit) {
    long value = get(in);
    if (value < 0 || value > limit) {
      throw new BufferUnderflowException();
    }
    return (int) value;
  }
}
