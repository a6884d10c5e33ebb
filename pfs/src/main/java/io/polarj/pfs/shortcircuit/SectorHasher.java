package io.polarj.pfs.shortcircuit;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.platform.random.RandomStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * UMAC's NH hash with 64-bit words, folded to 64 bits. The key is secret, because a user who
 * chooses the data could make two versions of a sector agree in any CRC. Immutable.
 */
@NullMarked
final class SectorHasher {
  private static final int WORDS = VolumeDevice.ALIGNMENT / Long.BYTES;

  private final long[] key = new long[WORDS];

  SectorHasher(RandomStream random) {
    Arrays.setAll(key, _ -> random.nextLong());
  }

  /** The hash of each sector. */
  long[] hash(MemorySegment sectors) {
    long[] hashes = new long[(int) (sectors.byteSize() / VolumeDevice.ALIGNMENT)];
    long[] words = new long[WORDS];
    for (int sector = 0; sector < hashes.length; sector++) {
      long offset = (long) sector * VolumeDevice.ALIGNMENT;
      MemorySegment.copy(sectors, ValueLayout.JAVA_LONG_UNALIGNED, offset, words, 0, WORDS);
      hashes[sector] = hash(words);
    }
    return hashes;
  }

  private long hash(long[] words) {
    long hash = 0;
    for (int i = 0; i < WORDS; i += 2) {
      long first = words[i] + key[i];
      long second = words[i + 1] + key[i + 1];
      hash += Math.multiplyHigh(first, second) ^ (first * second);
    }
    return hash;
  }
}
