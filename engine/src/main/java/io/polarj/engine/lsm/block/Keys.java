package io.polarj.engine.lsm.block;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.Varint;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Operations on keys. A null bound is open. */
public final class Keys {
  /** No key is lower. */
  public static final byte[] LOWEST = {};

  private Keys() {}

  public static int compare(byte[] a, byte[] b) {
    return Arrays.compareUnsigned(a, b);
  }

  /** The lowest key above this one. */
  public static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** The range of one key. */
  public static KeyBounds only(byte[] key) {
    return new KeyBounds(key, successor(key));
  }

  /** The same range, with a low key that is not null. */
  public static KeyBounds withLow(KeyBounds range) {
    return range.low() == null ? new KeyBounds(LOWEST, range.high()) : range;
  }

  /** Whether the key lies below an exclusive upper bound. */
  public static boolean below(byte[] key, byte[] high) {
    return high == null || compare(key, high) < 0;
  }

  /** The lower of two upper bounds. */
  public static byte[] lowerHigh(byte[] a, byte[] b) {
    return a != null && below(a, b) ? a : b;
  }

  /** The higher of two upper bounds. */
  public static byte[] higherHigh(byte[] a, byte[] b) {
    return a != null && below(a, b) ? b : a;
  }

  static void write(ByteBuffer out, byte[] bytes) {
    Varint.put(out, bytes.length);
    out.put(bytes);
  }

  static byte[] read(ByteBuffer in) {
    byte[] bytes = new byte[Varint.get(in, in.remaining())];
    in.get(bytes);
    return bytes;
  }
}
