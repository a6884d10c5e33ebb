package io.polarj.pfs.volume.format;

import io.polarj.pfs.file.Access;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A metadata object of 256 bytes, stored in the fixed slot that its number identifies. Every change
 * is a whole after-image, so replay is idempotent (F1). The layout is {u8 type, 3 zero bytes, u32
 * crc32c computed with this field as zero, 248 type-specific bytes}. A slot of zeros is a free
 * object.
 */
public sealed interface MetadataObject {
  int BYTES = 256;
  int PER_SECTOR = VolumeLayout.SECTOR / BYTES;
  int INODE_EXTENTS = 12;
  int MORE_EXTENTS = 14;
  int NAME_BYTES = 216;

  /** As many as fit in one object. */
  int MAX_SLOT_AREAS = 29;

  /** The offset of an inode's permissions, after its extents. */
  int ACCESS_AT = 240;

  int NAME_MAX_BYTES = 255;

  /**
   * Maps {@code count} blocks of a file, from {@code fileBlock} on, to the volume's blocks from
   * {@code volumeBlock} on.
   */
  record Extent(int fileBlock, int volumeBlock, int count) {
    public Extent {
      if (fileBlock < 0 || volumeBlock < 0 || count <= 0) {
        throw new MalformedMessageException(
            "extent " + fileBlock + "+" + count + " at " + volumeBlock);
      }
    }

    public int fileEnd() {
      return fileBlock + count;
    }

    /** The part of this extent within the file blocks [from, to). */
    public Extent within(int from, int to) {
      int start = Math.max(from, fileBlock);
      return new Extent(start, volumeBlock + start - fileBlock, Math.min(to, fileEnd()) - start);
    }

    /** Whether the next extent is contiguous with this one, both in the file and on the volume. */
    public boolean continuedBy(Extent next) {
      return fileEnd() == next.fileBlock && volumeBlock + count == next.volumeBlock;
    }
  }

  /** No object. */
  record Free() implements MetadataObject {}

  /**
   * A file or directory.
   *
   * @param id the object number and, in the upper half, a generation that changes when the number
   *     is reused
   * @param links 0 for a file that was removed while open; the next read-write mount frees it at
   *     the latest
   * @param extentCount the total, including those in {@link Extents} objects, so that a lost object
   *     is detected
   * @param truncating whether the blocks beyond the size are being freed, which later transactions
   *     or the next read-write mount finish
   */
  record Inode(
      long id,
      boolean directory,
      int links,
      long size,
      long modifiedMillis,
      int extentCount,
      List<Extent> extents,
      Access access,
      boolean truncating)
      implements MetadataObject {
    public Inode {
      extents = List.copyOf(extents);
    }

    /** Without permissions. */
    public Inode(
        long id,
        boolean directory,
        int links,
        long size,
        long modifiedMillis,
        int extentCount,
        List<Extent> extents) {
      this(id, directory, links, size, modifiedMillis, extentCount, extents, Access.UNSET, false);
    }

    /** Returns a copy with the given total of extents, and those stored in the inode itself. */
    public Inode with(int allExtents, List<Extent> here) {
      return new Inode(
          id, directory, links, size, modifiedMillis, allExtents, here, access, truncating);
    }

    /** Whether the next read-write mount must free the file, or blocks of it. */
    public boolean isUnfinished() {
      return links == 0 || truncating;
    }

    /** Returns a copy that is marked as being truncated. */
    public Inode whileTruncating() {
      return new Inode(
          id, directory, links, size, modifiedMillis, extentCount, extents, access, true);
    }
  }

  /** Some extents of an inode, in any order. */
  record Extents(long inode, List<Extent> extents) implements MetadataObject {
    public Extents {
      extents = List.copyOf(extents);
    }
  }

  /**
   * A directory entry. A name of more than 216 bytes continues in the {@link NamePart} whose object
   * number is {@code nextPart}. Otherwise that is 0, which is never a part.
   */
  record Entry(long directory, long inode, byte[] name, int nextPart) implements MetadataObject {}

  /** The remainder of a long name. */
  record NamePart(byte[] name) implements MetadataObject {}

  /** Data blocks that have been converted into metadata slots. */
  record SlotArea(int firstBlock, int blocks) {
    public SlotArea {
      if (firstBlock < 0 || blocks <= 0) {
        throw new MalformedMessageException(
            "metadata slots in " + blocks + " blocks at " + firstBlock);
      }
    }
  }

  /**
   * The volume's size and the slot areas added since mkfs ({@link ObjectSlots}). It is always
   * object 0, and exists once either has changed.
   */
  record VolumeSize(long bytes, List<SlotArea> addedSlots) implements MetadataObject {
    public VolumeSize {
      addedSlots = List.copyOf(addedSlots);
    }
  }

  @SuppressWarnings("ClassInitializationDeadlock") // Only this field creates a Free.
  Free FREE = new Free();

  /** The object number in an inode id. */
  static int objectOf(long inodeId) {
    return (int) inodeId;
  }

  /** The extents stored in this object. */
  default List<Extent> extents() {
    return List.of();
  }

  default byte[] encode() {
    if (this instanceof Free) {
      return new byte[BYTES];
    }
    MessageWriter out = new MessageWriter(BYTES);
    switch (this) {
      case Inode inode -> {
        out.putInt(1).putInt(0).putLong(inode.id).putBoolean(inode.directory);
        out.putBoolean(inode.truncating).putShort(0).putInt(inode.links);
        out.putLong(inode.size).putLong(inode.modifiedMillis);
        out.putInt(inode.extentCount).putInt(inode.extents.size());
        putExtents(out, inode.extents);
        out.putRaw(new byte[ACCESS_AT], 0, ACCESS_AT - out.length());
        out.putInt(inode.access.mode()).putInt(inode.access.owner()).putInt(inode.access.group());
      }
      case Extents more -> {
        out.putInt(2).putInt(0).putLong(more.inode).putInt(0).putInt(more.extents.size());
        putExtents(out, more.extents);
      }
      case Entry entry -> {
        out.putInt(3).putInt(0).putLong(entry.directory).putLong(entry.inode);
        out.putInt(entry.nextPart).putInt(entry.name.length);
        out.putRaw(entry.name, 0, entry.name.length);
      }
      case NamePart part -> {
        out.putInt(4).putInt(0).putInt(part.name.length);
        out.putRaw(part.name, 0, part.name.length);
      }
      case VolumeSize size -> {
        out.putInt(5).putInt(0).putLong(size.bytes).putInt(size.addedSlots.size());
        for (SlotArea area : size.addedSlots) {
          out.putInt(area.firstBlock).putInt(area.blocks);
        }
      }
      case Free free -> throw new IllegalStateException();
    }
    byte[] image = Arrays.copyOf(out.toByteArray(), BYTES);
    MessageWriter crc = new MessageWriter(4).putInt(crc(image));
    System.arraycopy(crc.array(), 0, image, 4, 4);
    return image;
  }

  /** Reads an image; throws MalformedMessageException when it is damaged. */
  static MetadataObject decode(byte[] bytes, int offset) {
    byte[] image = Arrays.copyOfRange(bytes, offset, offset + BYTES);
    MessageReader in = new MessageReader(image);
    int type = in.getInt();
    int crc = in.getInt();
    if (type == 0 && crc == 0) {
      return FREE;
    }
    Arrays.fill(image, 4, 8, (byte) 0);
    if (crc != crc(image)) {
      throw new MalformedMessageException("metadata object with a wrong checksum");
    }
    return switch (type) {
      case 1 -> {
        long id = in.getLong();
        boolean directory = in.getBoolean();
        boolean truncating = in.getBoolean();
        in.getRaw(2);
        yield new Inode(
            id,
            directory,
            in.getInt(),
            in.getLong(),
            in.getLong(),
            in.getInt(),
            extents(in, INODE_EXTENTS),
            access(image),
            truncating);
      }
      case 2 -> {
        long inode = in.getLong();
        in.getInt(); // up to format 3, the object's position in the file
        yield new Extents(inode, extents(in, MORE_EXTENTS));
      }
      case 3 -> {
        long directory = in.getLong();
        long inode = in.getLong();
        int nextPart = in.getInt();
        yield new Entry(directory, inode, in.getBytes(), nextPart);
      }
      case 4 -> new NamePart(in.getBytes());
      case 5 -> new VolumeSize(in.getLong(), slotAreas(in));
      default -> throw new MalformedMessageException("metadata object of type " + type);
    };
  }

  private static void putExtents(MessageWriter out, List<Extent> extents) {
    for (Extent extent : extents) {
      out.putInt(extent.fileBlock).putInt(extent.volumeBlock).putInt(extent.count).putInt(0);
    }
  }

  private static List<Extent> extents(MessageReader in, int max) {
    int count = in.getCount(16);
    if (count > max) {
      throw new MalformedMessageException(count + " extents in one object");
    }
    List<Extent> extents = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      extents.add(new Extent(in.getInt(), in.getInt(), in.getInt()));
      in.getInt();
    }
    return extents;
  }

  private static List<SlotArea> slotAreas(MessageReader in) {
    int count = in.getCount(8);
    List<SlotArea> areas = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      areas.add(new SlotArea(in.getInt(), in.getInt()));
    }
    return areas;
  }

  /** All zeros in inodes written by versions without permissions. */
  private static Access access(byte[] image) {
    MessageReader in = new MessageReader(Arrays.copyOfRange(image, ACCESS_AT, BYTES));
    return new Access(in.getInt(), in.getInt(), in.getInt());
  }

  private static int crc(byte[] image) {
    int value = Hashes.crc32c(image);
    return value == 0 ? 1 : value; // zero marks a free object
  }

  /** The pieces of a name: one, or two when it is long. */
  static byte[][] pieces(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= NAME_BYTES
        ? new byte[][] {bytes}
        : new byte[][] {
          Arrays.copyOf(bytes, NAME_BYTES), Arrays.copyOfRange(bytes, NAME_BYTES, bytes.length)
        };
  }
}
