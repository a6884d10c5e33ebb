package io.polarj.pfs.volume.format;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.platform.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * The place of an array with one {@link SlotKey} per metadata slot, which lets a mount find a file
 * without reading the others. A checkpoint writes it together with the slots, so it is exact for
 * every object that the journal has not changed since the anchor.
 *
 * <p>Only the anchor refers to its blocks, so a repair drops the index by writing an anchor without
 * it. A sector is {u32 crc32c of the rest, u32 sector number, u64 volume ID, u64 keys}.
 *
 * @param areas its data blocks
 * @param sectors how many of their sectors are valid
 */
@NullMarked
public record SlotIndex(List<SlotArea> areas, int sectors) {
  public static final SlotIndex NONE = new SlotIndex(List.of(), 0);
  public static final int MAX_AREAS = 64;

  /** A whole number of slot sectors. */
  public static final int KEYS_PER_SECTOR = 31 * MetadataObject.PER_SECTOR;

  public static final int MAX_RUN_SECTORS = 256;

  public SlotIndex {
    areas = List.copyOf(areas);
  }

  /** The number of sectors in its areas. */
  public int capacity(VolumeLayout layout) {
    return areas.stream().mapToInt(area -> sectorsOf(layout, area)).sum();
  }

  private static int sectorsOf(VolumeLayout layout, SlotArea area) {
    return area.blocks() * (layout.blockBytes() / VolumeLayout.SECTOR);
  }

  /** The contiguous sectors from {@code first} on, and below {@code end}. */
  public ObjectSlots.Run runFrom(VolumeLayout layout, int first, int end) {
    int within = first;
    for (SlotArea area : areas) {
      int left = sectorsOf(layout, area) - within;
      if (left > 0) {
        return new ObjectSlots.Run(
            layout.offsetOfBlock(area.firstBlock()) + (long) within * VolumeLayout.SECTOR,
            Math.min(Math.min(left, end - first), MAX_RUN_SECTORS));
      }
      within = -left;
    }
    throw new IllegalArgumentException("index sector " + first + " of " + capacity(layout));
  }

  public static byte[] encodeSector(long volumeId, int sector, IntToLongFunction keyOfObject) {
    ByteBuffer out = ByteBuffer.allocate(VolumeLayout.SECTOR).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(0).putInt(sector).putLong(volumeId);
    for (int i = 0; i < KEYS_PER_SECTOR; i++) {
      out.putLong(keyOfObject.applyAsLong(sector * KEYS_PER_SECTOR + i));
    }
    return out.putInt(0, crc(out.array(), 0)).array();
  }

  /** Returns the keys by object number, or nothing if a sector is damaged. */
  public Optional<long[]> read(DeviceIo io, SuperBlock superBlock) throws IOException {
    long[] keys = new long[sectors * KEYS_PER_SECTOR];
    for (int sector = 0; sector < sectors; ) {
      ObjectSlots.Run run = runFrom(superBlock.layout(), sector, sectors);
      byte[] bytes = io.readBytes(run.offset(), run.sectors() * VolumeLayout.SECTOR);
      ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
      for (int at = 0; at < bytes.length; at += VolumeLayout.SECTOR, sector++) {
        if (in.position(at).getInt() != crc(bytes, at)
            || in.getInt() != sector
            || in.getLong() != superBlock.volumeId()) {
          return Optional.empty();
        }
        in.asLongBuffer().get(keys, sector * KEYS_PER_SECTOR, KEYS_PER_SECTOR);
      }
    }
    return Optional.of(keys);
  }

  private static int crc(byte[] bytes, int sectorAt) {
    return Hashes.crc32c(bytes, sectorAt + Integer.BYTES, VolumeLayout.SECTOR - Integer.BYTES);
  }
}
