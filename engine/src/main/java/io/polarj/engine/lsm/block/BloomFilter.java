package io.polarj.engine.lsm.block;

import io.polarj.platform.Hashes;

/** A Bloom filter of ten bits per key, which lets about 1% of the absent keys pass. Immutable. */
public final class BloomFilter {
  /** Lets every key pass. */
  public static final BloomFilter NONE = new BloomFilter(new byte[0]);

  private static final int BITS_PER_KEY = 10;
  private static final int PROBES = 6;

  private final byte[] bits;

  BloomFilter(byte[] bits) {
    this.bits = bits;
  }

  public static BloomFilter of(int[] hashes) {
    BloomFilter filter = new BloomFilter(new byte[bytesFor(hashes.length)]);
    for (int hash : hashes) {
      long state = hash;
      for (int i = 0; i < PROBES; i++) {
        state = scramble(state);
        int bit = filter.bit(state);
        filter.bits[bit >>> 3] |= (byte) (1 << (bit & 7));
      }
    }
    return filter;
  }

  public static int bytesFor(int keys) {
    return Math.max(Long.BYTES, Math.ceilDiv(keys * BITS_PER_KEY, Byte.SIZE));
  }

  /** Part of the stored format, like {@link #scramble}. */
  public static int hash(byte[] key) {
    return Hashes.crc32c(key);
  }

  private static long scramble(long state) {
    return (state ^ (state >>> 29)) * 0x9E3779B97F4A7C15L + 1;
  }

  private int bit(long state) {
    return (int) (((state >>> 32) * bits.length * Byte.SIZE) >>> 32);
  }

  public boolean mayContain(int hash) {
    long state = hash;
    for (int i = 0; i < PROBES && bits.length > 0; i++) {
      state = scramble(state);
      int bit = bit(state);
      if ((bits[bit >>> 3] & (1 << (bit & 7))) == 0) {
        return false;
      }
    }
    return true;
  }

  byte[] bytes() {
    return bits;
  }
}
