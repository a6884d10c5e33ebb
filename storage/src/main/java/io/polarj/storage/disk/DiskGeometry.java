package io.polarj.storage.disk;

import io.polarj.platform.disk.ByteSize;
import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The layout of a disk, in bytes from its start:
 *
 * <pre>superblock A, superblock B, checkpoint A, checkpoint B, WAL, block table (2 slots), blocks
 * </pre>
 *
 * <p>A separate WAL is stored on its own device after a {@link WalHeader}, and its offset refers to
 * that device. All areas are multiples of 4 KiB, and the blocks start at a multiple of 64 KiB.
 *
 * <p>Growth appends an extent, which continues both checkpoint areas, the table and the blocks.
 * Nothing moves.
 */
public record DiskGeometry(
    long deviceBytes, long walOffset, long walBytes, boolean separateWal, List<Extent> extents) {
  /** The part of each area that formatting or one growth has added. */
  public record Extent(
      long checkpointOffset,
      long checkpointAreaBytes,
      long tableOffset,
      long tablePages,
      long dataOffset,
      long blockCount) {
    public Extent {
      check(checkpointAreaBytes > 0 && blockCount > 0, "sizes");
      check(
          (checkpointOffset | checkpointAreaBytes | tableOffset) % PAGE_BYTES == 0
              && dataOffset % BLOCK_BYTES == 0,
          "alignment");
      check(
          tableOffset >= checkpointOffset + 2 * checkpointAreaBytes
              && tablePages * DESCRIPTORS_PER_PAGE >= blockCount
              && dataOffset >= tableOffset + 2 * tablePages * PAGE_BYTES,
          "order of the areas");
    }

    /** Both checkpoint areas, and the WAL if it follows them. */
    public DeviceRange fixedAreas() {
      return new DeviceRange(checkpointOffset, tableOffset - checkpointOffset);
    }

    long end() {
      return dataOffset + blockCount * BLOCK_BYTES;
    }
  }

  /** As many as the superblock holds. */
  public static final int MAX_EXTENTS = 81;

  /** Block numbers have 31 bits. */
  public static final long MAX_DEVICE_BYTES = 128L << 40;

  public static final long MIN_GROWTH_BYTES = 1 << 20;

  /** Checkpoints have 4 KiB for one replica's state per 256 MiB of disk. Most chunks are larger. */
  public static final long DISK_BYTES_PER_STATE_BYTE = 1 << 16;

  public static final int PAGE_BYTES = 4096;
  public static final int SECTOR_BYTES = StorageLimits.SECTOR_BYTES;
  public static final int BLOCK_BYTES = StorageLimits.BLOCK_BYTES;
  public static final int SECTORS_PER_BLOCK = BLOCK_BYTES / SECTOR_BYTES;
  public static final int DESCRIPTORS_PER_PAGE = 46;
  public static final long SUPERBLOCK_A_OFFSET = 0;
  public static final long SUPERBLOCK_B_OFFSET = 64 * 1024;

  /** The smallest WAL that still holds a few of the largest records. */
  public static final long MIN_WAL_BYTES = 1 << 20;

  public static final long MIN_CHUNK_STATE_BYTES = 64 * 1024;
  private static final long HEAD_BYTES = 128 * 1024;
  private static final int GENERATION_BYTES = 8;

  public DiskGeometry {
    extents = List.copyOf(extents);
    check(walBytes >= MIN_WAL_BYTES && !extents.isEmpty(), "sizes");
    check(
        extents.stream().mapToLong(Extent::blockCount).sum() <= Integer.MAX_VALUE - 64,
        "block count");
    check((walBytes | walOffset) % PAGE_BYTES == 0, "alignment");
    Extent first = extents.getFirst();
    check(
        separateWal
            ? walOffset >= WalHeader.AREA_OFFSET
            : walOffset >= first.checkpointOffset + 2 * first.checkpointAreaBytes
                && walOffset + walBytes <= first.tableOffset,
        "position of the WAL");
    long end = HEAD_BYTES;
    for (Extent extent : extents) {
      check(extent.checkpointOffset >= end && extent.end() <= deviceBytes, "order of the extents");
      end = extent.end();
    }
  }

  /**
   * Computes the layout of a device.
   *
   * @param chunkStateBytes the space in each checkpoint for the state of all chunks
   */
  public static DiskGeometry of(long deviceBytes, long walBytes, long chunkStateBytes) {
    return of(deviceBytes, walBytes, chunkStateBytes, false);
  }

  /**
   * Computes the layout of a device whose WAL is on a separate one.
   *
   * @param walDeviceBytes the size of the WAL device
   */
  public static DiskGeometry withSeparateWal(
      long deviceBytes, long walDeviceBytes, long chunkStateBytes) {
    long walBytes = (walDeviceBytes - WalHeader.AREA_OFFSET) / PAGE_BYTES * PAGE_BYTES;
    if (walBytes < MIN_WAL_BYTES) {
      throw new IllegalArgumentException(
          "a log device of " + walDeviceBytes + " bytes is too small; use a larger one");
    }
    return of(deviceBytes, walBytes, chunkStateBytes, true);
  }

  private static DiskGeometry of(
      long deviceBytes, long walBytes, long chunkStateBytes, boolean separateWal) {
    long wal = roundUp(Math.max(walBytes, MIN_WAL_BYTES), PAGE_BYTES);
    Extent extent =
        layOut(
            HEAD_BYTES,
            deviceBytes,
            separateWal ? 0 : wal,
            Math.max(chunkStateBytes, MIN_CHUNK_STATE_BYTES));
    long walAt = separateWal ? WalHeader.AREA_OFFSET : extent.tableOffset - wal;
    return new DiskGeometry(deviceBytes, walAt, wal, separateWal, List.of(extent));
  }

  /** The layout after the device has grown. The exception for an invalid size is for operators. */
  public DiskGeometry grownTo(long bytes) {
    if (bytes < deviceBytes + MIN_GROWTH_BYTES
        || bytes > MAX_DEVICE_BYTES
        || bytes % PAGE_BYTES != 0) {
      throw new IllegalArgumentException(
          "the disk has %s; give a multiple of 4K that is at least 1M larger, up to 128T"
              .formatted(ByteSize.format(deviceBytes)));
    }
    if (extents.size() == MAX_EXTENTS) {
      throw new IllegalArgumentException(
          "the disk has grown %d times, which is the limit; replace it with a larger one"
              .formatted(MAX_EXTENTS - 1));
    }
    List<Extent> all = new ArrayList<>(extents);
    all.add(
        layOut(
            roundUp(deviceBytes, PAGE_BYTES),
            bytes,
            0,
            (bytes - deviceBytes) / DISK_BYTES_PER_STATE_BYTE));
    return new DiskGeometry(bytes, walOffset, walBytes, separateWal, all);
  }

  private static Extent layOut(long start, long end, long walBytes, long chunkStateBytes) {
    long state = roundUp(chunkStateBytes, PAGE_BYTES);
    long blocks = (end - start - 2 * state - walBytes) / BLOCK_BYTES;
    while (blocks > 0) {
      long pages = Math.ceilDiv(blocks, DESCRIPTORS_PER_PAGE);
      long area = roundUp(PAGE_BYTES + pages * GENERATION_BYTES, PAGE_BYTES) + state;
      long tableAt = start + 2 * area + walBytes;
      long dataAt = roundUp(tableAt + 2 * pages * PAGE_BYTES, BLOCK_BYTES);
      long excess = dataAt + blocks * BLOCK_BYTES - end;
      if (excess <= 0) {
        return new Extent(start, area, tableAt, pages, dataAt, blocks);
      }
      blocks -= Math.ceilDiv(excess, BLOCK_BYTES);
    }
    throw new IllegalArgumentException(
        "a disk of "
            + end
            + " bytes has no space for a WAL of "
            + walBytes
            + " bytes and data; use a larger disk or a smaller WAL");
  }

  public long checkpointAreaBytes() {
    return sum(Extent::checkpointAreaBytes);
  }

  public int tablePages() {
    return Math.toIntExact(sum(Extent::tablePages));
  }

  public long blockCount() {
    return sum(Extent::blockCount);
  }

  /** The size of everything but the blocks, if only that many table pages take space. */
  public long metadataBytes(int allocatedPages) {
    return HEAD_BYTES
        + sum(extent -> extent.dataOffset - extent.checkpointOffset)
        - 2L * PAGE_BYTES * (tablePages() - allocatedPages);
  }

  public long checkpointArea(long generation) {
    return checkpointRanges(generation, 0, PAGE_BYTES).getFirst().offset();
  }

  public long tablePage(int page, int slot) {
    return tableRanges(page, page + 1).getFirst().offset() + (long) slot * PAGE_BYTES;
  }

  public long block(int block) {
    long rest = block;
    for (Extent extent : extents) {
      if (rest < extent.blockCount) {
        return extent.dataOffset + rest * BLOCK_BYTES;
      }
      rest -= extent.blockCount;
    }
    throw new IllegalArgumentException("the disk has no block " + block);
  }

  /** The location of the bytes [from, end) of a generation's checkpoint area. */
  public List<DeviceRange> checkpointRanges(long generation, long from, long end) {
    return ranges(
        extent -> extent.checkpointOffset + (generation & 1) * extent.checkpointAreaBytes,
        Extent::checkpointAreaBytes,
        1,
        from,
        end);
  }

  /** The location of both slots of the table pages [from, end). */
  public List<DeviceRange> tableRanges(int from, int end) {
    return ranges(Extent::tableOffset, Extent::tablePages, 2 * PAGE_BYTES, from, end);
  }

  /** The location of the blocks [from, end). */
  public List<DeviceRange> blockRanges(int from, int end) {
    return ranges(Extent::dataOffset, Extent::blockCount, BLOCK_BYTES, from, end);
  }

  private List<DeviceRange> ranges(
      ToLongFunction<Extent> offset,
      ToLongFunction<Extent> units,
      int unitBytes,
      long from,
      long end) {
    List<DeviceRange> ranges = new ArrayList<>(1);
    long before = 0;
    for (Extent extent : extents) {
      long low = Math.max(from - before, 0);
      long high = Math.min(end - before, units.applyAsLong(extent));
      if (low < high) {
        ranges.add(
            new DeviceRange(
                offset.applyAsLong(extent) + low * unitBytes, (high - low) * unitBytes));
      }
      before += units.applyAsLong(extent);
    }
    return ranges;
  }

  private long sum(ToLongFunction<Extent> size) {
    long sum = 0;
    for (Extent extent : extents) {
      sum += size.applyAsLong(extent);
    }
    return sum;
  }

  static long roundUp(long value, long unit) {
    return (value + unit - 1) / unit * unit;
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("disk geometry: invalid " + what);
    }
  }
}
