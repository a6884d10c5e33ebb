package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.HostSpace;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.disk.DiskGeometry;

/**
 * Computes how many data blocks of a sparse-file disk can hold data: those that already have space
 * on the host file system, and as many more as fit there. Confined to one event loop.
 */
final class HostCapacity {
  /** Left free for other users of the file system between polls, and for partly written blocks. */
  static final long MARGIN_BYTES = 64L << 20;

  /**
   * The other members of this disk's groups may share the file system and have as much dirty data.
   */
  private static final int OTHER_MEMBERS = 2;

  private final BlockDevice device;
  private final BlockTable table;
  private final int sharers;
  private HostSpace space = HostSpace.UNLIMITED;
  private long blocks;
  private long share;

  HostCapacity(BlockDevice device, BlockTable table, int sharers) {
    this.device = device;
    this.table = table;
    this.sharers = sharers;
    this.blocks = table.blockCount();
    this.share = blocks;
  }

  /**
   * Polls the file system.
   *
   * @param dirtyBytes the bytes applied here but not yet written to blocks
   */
  void poll(long dirtyBytes) {
    space = device.hostSpace();
    long room = space.capacityBytes(MARGIN_BYTES + OTHER_MEMBERS * dirtyBytes);
    blocks = blocksIn(room);
    share = blocksIn(space.allocatedBytes() + (room - space.allocatedBytes()) / sharers);
  }

  private long blocksIn(long bytes) {
    long data = bytes - table.geometry().metadataBytes(table.activePages());
    return Math.clamp(data / DiskGeometry.BLOCK_BYTES, 0, table.blockCount());
  }

  /** Like {@link #blocks}, if the disks on the file system divide its free space equally. */
  long share() {
    return share;
  }

  /** The number of usable blocks, including those in use. */
  long blocks() {
    return blocks;
  }

  /** Whether the disk's space is allocated on demand. */
  boolean sparse() {
    return !space.equals(HostSpace.UNLIMITED);
  }

  /** Whether the file system runs full before the disk does. */
  boolean limits() {
    return blocks < table.blockCount();
  }

  @Override
  public String toString() {
    return "%s, which holds the disk, has %d MiB left"
        .formatted(space.fileSystem(), space.usableBytes() >> 20);
  }
}
