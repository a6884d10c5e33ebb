package io.polarj.engine.table;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Compares two sets of keys that arrive in any order, in constant memory. Each key's 64-bit hash is
 * added to or subtracted from one of many sums, so a sum that is not zero narrows a difference down
 * to a small share of the keys. Not thread-safe.
 */
final class KeySums {
  private static final int BUCKET_BITS = 12;

  private final long[] sums = new long[1 << BUCKET_BITS];
  private final BitSet suspected = new BitSet();

  void addExpected(byte[] key) {
    long hash = hash(key);
    sums[bucket(hash)] += hash;
  }

  void addActual(byte[] key) {
    long hash = hash(key);
    sums[bucket(hash)] -= hash;
  }

  /** Makes {@link #mayDiffer} true for the key, whatever the sums. */
  void suspect(byte[] key) {
    suspected.set(bucket(hash(key)));
  }

  boolean match() {
    return suspected.isEmpty() && Arrays.stream(sums).allMatch(sum -> sum == 0);
  }

  /** Whether the key may be in only one of the sets. */
  boolean mayDiffer(byte[] key) {
    int bucket = bucket(hash(key));
    return sums[bucket] != 0 || suspected.get(bucket);
  }

  private static int bucket(long hash) {
    return (int) (hash >>> (Long.SIZE - BUCKET_BITS));
  }

  /** A linear hash would miss two entries that have exchanged their rows. */
  private static long hash(byte[] key) {
    ByteBuffer bytes = ByteBuffer.wrap(key);
    long hash = mix(key.length + 1L);
    while (bytes.remaining() >= Long.BYTES) {
      hash = mix(hash ^ bytes.getLong());
    }
    long tail = 0;
    while (bytes.hasRemaining()) {
      tail = tail << Byte.SIZE | (bytes.get() & 0xff);
    }
    return mix(hash ^ tail);
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }
}
