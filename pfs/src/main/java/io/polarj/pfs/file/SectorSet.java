package io.polarj.pfs.file;

import io.polarj.storage.protocol.StorageLimits;
import java.util.BitSet;

/** Some of the 4 KiB sectors of a write, numbered from its start. Immutable. */
public final class SectorSet {
  public static final int SECTOR_BYTES = StorageLimits.SECTOR_BYTES;
  public static final SectorSet NONE = new SectorSet(new BitSet());

  private final BitSet sectors;

  private SectorSet(BitSet sectors) {
    this.sectors = sectors;
  }

  public static SectorSet of(BitSet sectors) {
    return new SectorSet((BitSet) sectors.clone());
  }

  /** The set for a part of the write, which begins and ends at sector boundaries. */
  public SectorSet slice(long offset, long bytes) {
    return sectors.isEmpty()
        ? NONE
        : new SectorSet(sectors.get(number(offset), number(offset + bytes)));
  }

  public BitSet toBitSet() {
    return sectors.get(0, sectors.length());
  }

  private static int number(long offset) {
    return Math.toIntExact(offset / SECTOR_BYTES);
  }
}
