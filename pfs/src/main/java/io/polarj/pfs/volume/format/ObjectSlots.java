package io.polarj.pfs.volume.format;

import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.MetadataObject.VolumeSize;
import java.util.List;

/**
 * Locates the slot of every metadata object: first in the area that mkfs created, then in the added
 * areas that object 0 lists. Positions are in sectors of {@link MetadataObject#PER_SECTOR} slots,
 * counted from 0 across all areas.
 */
public record ObjectSlots(VolumeLayout layout, List<SlotArea> added) {
  /** {@code volumeSize} is the current object 0, of any type, or null if it is free. */
  public static ObjectSlots of(VolumeLayout layout, MetadataObject volumeSize) {
    return new ObjectSlots(
        layout, volumeSize instanceof VolumeSize size ? size.addedSlots() : List.of());
  }

  /** The total number of slots. */
  public int objectCount() {
    long sectors = firstSectors();
    for (SlotArea area : added) {
      sectors += sectorsOf(area);
    }
    return Math.toIntExact(sectors * MetadataObject.PER_SECTOR);
  }

  private int firstSectors() {
    return layout.objectCount() / MetadataObject.PER_SECTOR;
  }

  private long sectorsOf(SlotArea area) {
    return (long) area.blocks() * layout.blockBytes() / VolumeLayout.SECTOR;
  }

  /** Contiguous sectors: the volume offset of the first, and their number. */
  public record Run(long offset, int sectors) {}

  /** The run that starts at the sector, of at most the given length. */
  public Run runFrom(int sector, int max) {
    long base = layout.objectsOffset();
    long before = 0;
    long end = firstSectors();
    for (SlotArea area : added) {
      if (sector < end) {
        break;
      }
      base = layout.offsetOfBlock(area.firstBlock());
      before = end;
      end += sectorsOf(area);
    }
    if (sector >= end) {
      throw new IllegalArgumentException("metadata sector " + sector + " of " + end);
    }
    return new Run(
        base + (sector - before) * VolumeLayout.SECTOR, (int) Math.min(max, end - sector));
  }
}
