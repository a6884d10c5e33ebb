package io.polarj.storage.disk;

import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.storage.disk.DiskGeometry.Extent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A disk's format version, owner and layout. Written in two copies when the disk is formatted, and
 * when it grows. {@code diskId} is random and salts every metadata checksum.
 */
public record Superblock(long diskId, long clusterId, int nodeId, DiskGeometry geometry) {
  public static final int BYTES = 4096;

  /** The format of a disk that has grown, which needs format level 0.4. */
  public static final int FORMAT_VERSION = 4;

  /**
   * The format of all other disks. Versions 1 and 2 had no block versions, and hence no snapshots.
   */
  private static final int ONE_EXTENT_VERSION = 3;

  private static final int ADDED_EXTENTS_AT = 124;
  private static final int SEPARATE_WAL_AT = 120;

  /** Reads {@code PJDISK01} in a hex dump. */
  static final long MAGIC = 0x31304B5349444A50L;

  private static final int CRC_AT = BYTES - Integer.BYTES;

  ByteBuffer encode() {
    ByteBuffer out = AlignedBuffers.allocate(BYTES);
    Extent first = geometry.extents().getFirst();
    List<Extent> added = geometry.extents().subList(1, geometry.extents().size());
    out.putLong(MAGIC).putInt(added.isEmpty() ? ONE_EXTENT_VERSION : FORMAT_VERSION).putInt(BYTES);
    out.putLong(diskId).putLong(clusterId).putInt(nodeId).putInt(0);
    out.putLong(geometry.deviceBytes());
    out.putInt(DiskGeometry.BLOCK_BYTES).putInt(DiskGeometry.SECTOR_BYTES);
    out.putLong(first.checkpointOffset()).putLong(first.checkpointAreaBytes());
    out.putLong(geometry.walOffset()).putLong(geometry.walBytes());
    out.putLong(first.tableOffset()).putLong(first.tablePages());
    out.putLong(first.dataOffset()).putLong(first.blockCount());
    out.putInt(SEPARATE_WAL_AT, geometry.separateWal() ? 1 : 0);
    out.position(ADDED_EXTENTS_AT).putInt(added.size());
    for (Extent extent : added) {
      out.putLong(extent.checkpointOffset()).putLong(extent.checkpointAreaBytes());
      out.putLong(extent.tableOffset()).putLong(extent.tablePages());
      out.putLong(extent.dataOffset()).putLong(extent.blockCount());
    }
    out.putInt(CRC_AT, Checksum.of(out, 0, CRC_AT));
    return out.clear();
  }

  /** Whether the bytes start with the superblock's magic number, intact or not. */
  static boolean hasMagic(ByteBuffer in) {
    return in.getLong(0) == MAGIC;
  }

  static boolean intact(ByteBuffer in) {
    return hasMagic(in) && in.getInt(CRC_AT) == Checksum.of(in, 0, CRC_AT);
  }

  static Superblock decode(ByteBuffer in) throws DiskFormatException {
    if (!hasMagic(in)) {
      throw new DiskFormatException("no PolarJ superblock; format the disk first");
    }
    int version = in.getInt(8);
    if (version > FORMAT_VERSION) {
      throw new DiskFormatException(
          "disk format version "
              + version
              + " is newer than this program's "
              + FORMAT_VERSION
              + "; start a newer release");
    }
    if (!intact(in)) {
      throw new DiskFormatException("superblock checksum is wrong");
    }
    if (version < ONE_EXTENT_VERSION) {
      throw new DiskFormatException(
          "disk format version "
              + version
              + " has no chunk snapshots and is no longer supported; format the disk and let"
              + " PolarCtrl rebuild its replicas from the other members");
    }
    if (in.getInt(48) != DiskGeometry.BLOCK_BYTES || in.getInt(52) != DiskGeometry.SECTOR_BYTES) {
      throw new DiskFormatException(
          "disk has blocks of " + in.getInt(48) + " and sectors of " + in.getInt(52) + " bytes");
    }
    try {
      DiskGeometry geometry =
          new DiskGeometry(
              in.getLong(40),
              in.getLong(72),
              in.getLong(80),
              in.getInt(SEPARATE_WAL_AT) == 1,
              extents(in));
      return new Superblock(in.getLong(16), in.getLong(24), in.getInt(32), geometry);
    } catch (IllegalArgumentException e) {
      throw new DiskFormatException("superblock: " + e.getMessage());
    }
  }

  private static List<Extent> extents(ByteBuffer in) throws DiskFormatException {
    List<Extent> extents = new ArrayList<>();
    extents.add(
        new Extent(
            in.getLong(56),
            in.getLong(64),
            in.getLong(88),
            in.getLong(96),
            in.getLong(104),
            in.getLong(112)));
    int added = in.position(ADDED_EXTENTS_AT).getInt();
    if (added < 0 || added >= DiskGeometry.MAX_EXTENTS) {
      throw new DiskFormatException("superblock: " + added + " added extents");
    }
    for (int i = 0; i < added; i++) {
      extents.add(
          new Extent(
              in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
    return extents;
  }
}
