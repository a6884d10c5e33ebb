package io.polarj.pfs.volume.format;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Arrays;

/**
 * The first sector of a volume, and its copy: {u64 magic, u32 format version, u64 volume ID, u64
 * bytes at mkfs, layout, u32 crc32c of all before}. Written by mkfs, and by the first read-write
 * mount of an older format.
 */
public record SuperBlock(int format, long volumeId, long volumeBytes, VolumeLayout layout) {
  private static final long MAGIC = 0x31304C4F56534650L; // "PFSVOL01"

  /**
   * The newest format, to which a read-write mount upgrades a volume.
   *
   * <ul>
   *   <li>2 adds the Paxos file.
   *   <li>3 adds hard links. Older code would free a file with its first link.
   *   <li>4 allows metadata slots among the data blocks, which older code would treat as free, and
   *       unordered extents, which it would misread.
   *   <li>5 allows data in journal batches, which older code would treat as invalid.
   * </ul>
   */
  public static final int FORMAT = 5;

  private static final int OLDEST_FORMAT = 1;

  public byte[] encode() {
    MessageWriter out = new MessageWriter(VolumeLayout.SECTOR);
    out.putLong(MAGIC).putInt(format).putLong(volumeId).putLong(volumeBytes);
    out.putInt(layout.blockBytes()).putLong(layout.journalOffset()).putLong(layout.journalBytes());
    out.putLong(layout.objectsOffset()).putInt(layout.objectCount());
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    return Arrays.copyOf(out.toByteArray(), VolumeLayout.SECTOR);
  }

  /** Returns null if the sector is unwritten, torn or not a superblock. */
  public static SuperBlock decode(byte[] sector) {
    MessageReader in = new MessageReader(sector);
    if (in.getLong() != MAGIC) {
      return null;
    }
    int format = in.getInt();
    try {
      SuperBlock block =
          new SuperBlock(
              format,
              in.getLong(),
              in.getLong(),
              new VolumeLayout(in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.getInt()));
      if (in.getInt() != Hashes.crc32c(sector, 0, in.position() - 4)) {
        return null;
      }
      if (format < OLDEST_FORMAT || format > FORMAT) {
        throw new MalformedMessageException(
            "the volume has format "
                + format
                + "; this version reads the formats "
                + OLDEST_FORMAT
                + " to "
                + FORMAT);
      }
      return block;
    } catch (IllegalArgumentException e) {
      return null; // an impossible layout means that the sector is damaged
    }
  }
}
