package io.polarj.pfs.volume.format;

import io.polarj.pfs.volume.format.MetadataObject.Entry;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Free;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.MetadataObject.NamePart;
import io.polarj.pfs.volume.format.MetadataObject.VolumeSize;
import io.polarj.platform.Hashes;
import org.jspecify.annotations.NullMarked;

/**
 * What the {@link SlotIndex} says of one object. From the highest bit down, a key has 2 bits for
 * its kind, 30 for the object number of the file or directory, and 32 for the object's blocks or
 * the hash of its name.
 */
@NullMarked
public final class SlotKey {
  public static final long FREE = 0;

  /** An object that every mount reads. */
  public static final long AT_MOUNT = 1L << 62;

  private static final long FILE = 2L << 62;
  private static final long NAME = 3L << 62;
  private static final long OWNER_MASK = (1L << 30) - 1;

  private SlotKey() {}

  public static long of(MetadataObject object) {
    return switch (object) {
      case Free _ -> FREE;
      case NamePart _, VolumeSize _ -> AT_MOUNT;
      case Inode inode when inode.directory() || inode.isUnfinished() -> AT_MOUNT;
      case Inode inode -> ofFile(inode.id()) | blocksOf(inode);
      case Extents more -> ofFile(more.inode()) | blocksOf(more);
      case Entry entry -> ofName(entry.directory(), entry.name());
    };
  }

  /** The {@link #group} of a file's inode and extent objects. */
  public static long ofFile(long inode) {
    return FILE | (inode & OWNER_MASK) << 32;
  }

  /** The {@link #group} of a directory's entries. */
  public static long ofDirectory(long inode) {
    return NAME | (inode & OWNER_MASK) << 32;
  }

  public static long ofName(long directory, byte[] firstPiece) {
    return ofDirectory(directory) | Integer.toUnsignedLong(Hashes.crc32c(firstPiece));
  }

  public static long group(long key) {
    return key & -1L << 32;
  }

  public static boolean isFileInode(long key, int objectNo) {
    return group(key) == ofFile(objectNo);
  }

  /** The data blocks of an object that is not read at mount. */
  public static long blocks(long key) {
    return (key & NAME) == FILE ? Integer.toUnsignedLong((int) key) : 0;
  }

  public static long blocksOf(MetadataObject object) {
    return object.extents().stream().mapToLong(Extent::count).sum();
  }
}
