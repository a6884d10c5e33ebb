package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Creates a file system on a volume. The superblock is written last, so an interrupted mkfs leaves
 * an unmountable volume and can be run again.
 */
public final class Mkfs {
  private static final int PIECE_BYTES = 1 << 20;
  private static final int MIN_BLOCKS = 4;

  /**
   * Replaces the superblocks while mkfs runs on a previously used volume. With zeros there, the
   * next run would assume that the blocks were never used (INV-PFS-3).
   */
  private static final byte[] UNFINISHED =
      Arrays.copyOf(
          "mkfs was cut short here; run it again".getBytes(StandardCharsets.US_ASCII),
          2 * VolumeLayout.SECTOR);

  private Mkfs() {}

  /** Whether the volume has a file system, even one that only later versions can read. */
  public static boolean formatted(VolumeDevice device) throws IOException {
    return formatted(new DeviceIo(device));
  }

  private static boolean formatted(DeviceIo io) throws IOException {
    try {
      return superBlock(io) != null;
    } catch (MalformedMessageException later) {
      return true;
    }
  }

  /** Fails if the volume has a file system that could not use a volume of that size. */
  public static void checkGrowth(VolumeDevice device, long volumeBytes) throws IOException {
    SuperBlock found = superBlock(new DeviceIo(device));
    if (found != null && volumeBytes > found.layout().maxVolumeBytes()) {
      throw new IOException(
          "the block size of its file system limits it to %d TiB; restore a backup into a larger volume"
              .formatted(found.layout().maxVolumeBytes() >> 40));
    }
  }

  /** The superblock or its copy, or null if neither is valid. */
  static SuperBlock superBlock(DeviceIo io) throws IOException {
    SuperBlock first =
        SuperBlock.decode(io.readBytes(VolumeLayout.SUPERBLOCK, VolumeLayout.SECTOR));
    return first != null
        ? first
        : SuperBlock.decode(io.readBytes(VolumeLayout.SUPERBLOCK_COPY, VolumeLayout.SECTOR));
  }

  /** Computes the layout for a volume of that size. Fails if it does not fit. */
  public static VolumeLayout layout(MkfsOptions options, long volumeBytes) throws PfsException {
    VolumeLayout layout;
    try {
      layout = VolumeLayout.of(options.blockBytes(), options.journalBytes(), options.objects());
    } catch (IllegalArgumentException e) {
      throw new PfsException(Errno.EINVAL, e.getMessage(), e);
    }
    if (layout.blocksOf(volumeBytes) < MIN_BLOCKS) {
      throw new PfsException(
          Errno.ENOSPC,
          "a volume of "
              + volumeBytes
              + " bytes is too small for "
              + MIN_BLOCKS
              + " blocks of "
              + options.blockBytes()
              + " after its metadata, which needs "
              + layout.offsetOfBlock(MIN_BLOCKS));
    }
    if (volumeBytes > layout.maxVolumeBytes()) {
      throw new PfsException(
          Errno.EINVAL,
          "with blocks of %d bytes, a volume has at most %d TiB; choose larger blocks"
              .formatted(options.blockBytes(), layout.maxVolumeBytes() >> 40));
    }
    return layout;
  }

  /**
   * {@code volumeId} identifies the file system, and {@code nowMillis} is the root directory's
   * time.
   */
  public static void run(VolumeDevice device, MkfsOptions options, long volumeId, long nowMillis)
      throws IOException {
    DeviceIo io = new DeviceIo(device);
    byte[] head = io.readBytes(VolumeLayout.SUPERBLOCK, 2 * VolumeLayout.SECTOR);
    boolean untouched = isZero(head);
    if (!untouched && !options.force() && formatted(io)) {
      throw new PfsException(Errno.EEXIST, "the volume has a file system; use force to erase it");
    }
    VolumeLayout layout = layout(options, device.size());
    int blocks = layout.blocksOf(device.size());
    if (!untouched) {
      io.writeBytes(VolumeLayout.SUPERBLOCK, UNFINISHED);
    }
    // Stale batches have another volume ID and are ignored, but stale objects must be cleared.
    zero(io, layout.objectsOffset(), layout.dataOffset());
    zero(io, LockArea.OFFSET, LockArea.OFFSET + LockArea.BYTES);
    writeRoot(io, layout, nowMillis);
    Anchor anchor =
        new Anchor(volumeId, 1, 1, 0, 0, untouched ? 0 : blocks, 2, false, MetadataObject.FREE);
    io.writeBytes(anchor.slotOffset(), anchor.encode());
    Anchor second =
        new Anchor(volumeId, 2, 1, 0, 0, untouched ? 0 : blocks, 2, false, MetadataObject.FREE);
    io.writeBytes(second.slotOffset(), second.encode());
    byte[] superBlock = new SuperBlock(SuperBlock.FORMAT, volumeId, device.size(), layout).encode();
    io.writeBytes(VolumeLayout.SUPERBLOCK_COPY, superBlock);
    io.writeBytes(VolumeLayout.SUPERBLOCK, superBlock);
  }

  /** Upgrades a volume to the newest format. The caller must be its only writer. */
  static void upgrade(DeviceIo io, SuperBlock superBlock) throws IOException {
    if (superBlock.format() < SuperBlock.FORMAT) {
      byte[] now =
          new SuperBlock(
                  SuperBlock.FORMAT,
                  superBlock.volumeId(),
                  superBlock.volumeBytes(),
                  superBlock.layout())
              .encode();
      io.writeBytes(VolumeLayout.SUPERBLOCK_COPY, now);
      io.writeBytes(VolumeLayout.SUPERBLOCK, now);
    }
  }

  private static void writeRoot(DeviceIo io, VolumeLayout layout, long nowMillis)
      throws IOException {
    byte[] sector = new byte[VolumeLayout.SECTOR];
    byte[] root =
        new MetadataObject.Inode(Namespace.ROOT, true, 1, 0, nowMillis, 0, List.of()).encode();
    int at = MetadataObject.objectOf(Namespace.ROOT) * MetadataObject.BYTES;
    System.arraycopy(root, 0, sector, at, root.length);
    io.writeBytes(layout.sectorOfObject(0), sector);
  }

  /** Writes only the pieces that are not zero yet, so a fresh volume needs no writes. */
  private static void zero(DeviceIo io, long from, long to) throws IOException {
    Arena arena = Arena.ofAuto();
    MemorySegment zeros = arena.allocate(PIECE_BYTES, VolumeDevice.ALIGNMENT);
    MemorySegment piece = io.borrow(PIECE_BYTES);
    try {
      for (long at = from; at < to; at += PIECE_BYTES) {
        long bytes = Math.min(PIECE_BYTES, to - at);
        io.read(at, piece.asSlice(0, bytes));
        if (piece.asSlice(0, bytes).mismatch(zeros.asSlice(0, bytes)) >= 0) {
          io.write(at, zeros.asSlice(0, bytes));
        }
      }
    } finally {
      io.release(piece);
    }
  }

  private static boolean isZero(byte[] bytes) {
    return Arrays.equals(bytes, new byte[bytes.length]);
  }
}
