package io.polarj.pfs.volume;

import io.polarj.pfs.volume.format.MetadataObject;

/**
 * The options of mkfs. {@code objects} is the number of metadata slots: a file takes two, and more
 * for a long extent list. {@code force} overwrites an existing file system.
 */
public record MkfsOptions(int blockBytes, long journalBytes, int objects, boolean force) {
  private static final long MIB = 1 << 20;
  private static final int MAX_FILES = 1 << 28;

  /** Both mkfs and fsck read all slots, used or not. */
  private static final int MAX_DEFAULT_FILES = 1 << 17;

  /** Options for a database volume of that size, whose files are few and large. */
  public static MkfsOptions forVolume(long volumeBytes) {
    return forVolume(volumeBytes, Math.min(volumeBytes / (128 << 10), MAX_DEFAULT_FILES));
  }

  /**
   * Options with initial slots for that many files. More slots are added while the volume has free
   * blocks ({@link SlotGrowth}).
   */
  public static MkfsOptions forVolume(long volumeBytes, long files) {
    int block = volumeBytes >= 64L << 30 ? 4 << 20 : volumeBytes >= 1L << 30 ? 1 << 20 : 64 << 10;
    int objects = 2 * Math.clamp(files, 2048, MAX_FILES);
    long journal = volumeBytes >= 1L << 30 ? journalFor(objects) : MIB;
    return new MkfsOptions(block, journal, objects, false);
  }

  /**
   * A quarter of the slot area. A mount reads all slots, and should finish long before the writer
   * wraps around the ring.
   */
  private static long journalFor(int objects) {
    long slots = (long) objects * MetadataObject.BYTES;
    return Math.clamp(slots / 4 / MIB * MIB, 8 * MIB, 256 * MIB);
  }

  /**
   * Options for files of any size, possibly mostly small. The block size matches the disks'
   * allocation unit, so that small files waste no further space.
   */
  public MkfsOptions forAnyFiles(long volumeBytes) {
    return withBlocksOf(volumeBytes >= 4L << 40 ? 1 << 20 : 64 << 10);
  }

  /**
   * Sets the block size, which is a file's minimum allocation: a power of two of at least 16 KiB.
   */
  public MkfsOptions withBlocksOf(int bytes) {
    return new MkfsOptions(bytes, journalBytes, objects, force);
  }

  public MkfsOptions withForce() {
    return new MkfsOptions(blockBytes, journalBytes, objects, true);
  }
}
