package io.polarj.engine.codec;

import java.util.Arrays;
import java.util.BitSet;

/**
 * An order-preserving, prefix-free byte code for the ranks of a collation's weights. The weights of
 * ASCII characters take one byte. Other weights take two bytes while lead bytes last, then three.
 * Bytes 0 and 1 are never used. This is an on-disk format and must not change. Immutable.
 */
final class RankCode {
  private static final int FIRST_BYTE = 2;
  private static final int BASE = 256 - FIRST_BYTE;

  private final int[] firstRanks = new int[BASE];
  private final int[] trailBytes = new int[BASE];
  private final int leads;

  RankCode(int rankCount, BitSet asciiRanks) {
    int lead = 0;
    for (int rank = 0; rank < rankCount; lead++) {
      int nextAscii = asciiRanks.nextSetBit(rank);
      int gap = (nextAscii < 0 ? rankCount : nextAscii) - rank;
      boolean spareLead = nextAscii < 0 && Math.ceilDiv(gap, BASE * BASE) < BASE - lead;
      int size = Math.clamp(gap, 1, spareLead ? BASE : BASE * BASE);
      firstRanks[lead] = rank;
      trailBytes[lead] = size == 1 ? 0 : size <= BASE ? 1 : 2;
      rank += size;
    }
    leads = lead;
  }

  int leadByte(int rank) {
    int found = Arrays.binarySearch(firstRanks, 0, leads, rank);
    return FIRST_BYTE + (found >= 0 ? found : -found - 2);
  }

  /** Writes the bytes that follow the rank's lead byte. */
  void writeTrail(ByteSink sink, int leadByte, int rank) {
    int lead = leadByte - FIRST_BYTE;
    int offset = rank - firstRanks[lead];
    if (trailBytes[lead] == 2) {
      sink.put(FIRST_BYTE + offset / BASE);
    }
    if (trailBytes[lead] > 0) {
      sink.put(FIRST_BYTE + offset % BASE);
    }
  }
}
