package io.polarj.engine.codec;

import java.util.Arrays;

/**
 * A range of encoded keys from {@code low}, inclusive, to {@code high}, exclusive. Null is
 * unbounded.
 */
public record KeyBounds(byte[] low, byte[] high) {
  public static final KeyBounds ALL = new KeyBounds(null, null);

  /** All keys that begin with these bytes. */
  public static KeyBounds prefix(byte[] prefix) {
    return new KeyBounds(prefix, after(prefix));
  }

  public boolean contains(byte[] key) {
    return (low == null || Arrays.compareUnsigned(key, low) >= 0)
        && (high == null || Arrays.compareUnsigned(key, high) < 0);
  }

  /** Whether the range contains no key. */
  public boolean empty() {
    return low != null && high != null && Arrays.compareUnsigned(low, high) >= 0;
  }

  /** Moves a boundary up so that it divides no keys that share that many bytes. Null is the end. */
  public static byte[] groupBoundary(byte[] boundary, int groupBytes) {
    return boundary == null || boundary.length <= groupBytes
        ? boundary
        : after(Arrays.copyOf(boundary, groupBytes));
  }

  /** The lowest key above all keys that begin with {@code prefix}, or null if there is none. */
  public static byte[] after(byte[] prefix) {
    int length = prefix.length;
    while (length > 0 && prefix[length - 1] == (byte) 0xff) {
      length--;
    }
    if (length == 0) {
      return null;
    }
    byte[] next = Arrays.copyOf(prefix, length);
    next[length - 1]++;
    return next;
  }
}
