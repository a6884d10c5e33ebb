package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoKind;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.SectorSet;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.meta.ExtentMap;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Transfers data between memory and the blocks of a file's map. Holes read as zeros and are never
 * written. Whole sectors in aligned memory need no copy. Partial sectors are read, modified and
 * written, and the caller must prevent concurrent writes to them.
 */
final class FileTransfer {
  static final int SECTOR = VolumeDevice.ALIGNMENT;

  /** An alternative write path for whole sectors. Returns false, without effect, if it declines. */
  @FunctionalInterface
  interface SectorWriter {
    boolean write(long offset, MemorySegment sectors) throws IOException;
  }

  private final DeviceIo io;
  private final VolumeLayout layout;
  private final int blockBytes;
  private final String path;
  private final IoKind reads;

  FileTransfer(DeviceIo io, VolumeLayout layout, String path, IoKind reads) {
    this.reads = reads;
    this.io = io;
    this.layout = layout;
    this.blockBytes = layout.blockBytes();
    this.path = path;
  }

  static boolean aligned(long offset, long bytes) {
    return ((offset | bytes) & (SECTOR - 1)) == 0;
  }

  /** Whether the device can use the memory without a copy. */
  static boolean usable(MemorySegment memory) {
    return DeviceIo.sharable(memory) && (memory.address() & (SECTOR - 1)) == 0;
  }

  static long sectorBefore(long offset) {
    return offset / SECTOR * SECTOR;
  }

  static long sectorAfter(long offset) {
    return Math.ceilDiv(offset, (long) SECTOR) * SECTOR;
  }

  long deviceOffset(int volumeBlock, long fileOffset) {
    return layout.offsetOfBlock(volumeBlock) + fileOffset % blockBytes;
  }

  /** Reads any range. */
  void read(ExtentMap map, long offset, MemorySegment target) throws IOException {
    if (aligned(offset, target.byteSize()) && usable(target)) {
      whole(map, reads, offset, target);
      return;
    }
    long start = sectorBefore(offset);
    long end = sectorAfter(offset + target.byteSize());
    MemorySegment memory = io.borrow(end - start);
    try {
      MemorySegment copy = memory.asSlice(0, end - start);
      whole(map, reads, start, copy);
      MemorySegment.copy(copy, offset - start, target, 0, target.byteSize());
    } finally {
      io.release(memory);
    }
  }

  /** Writes any range. The part of its last sector beyond both it and {@code size} is zeroed. */
  void write(ExtentMap map, long size, long offset, MemorySegment source) throws IOException {
    write(map, size, offset, source, (start, sectors) -> false);
  }

  /** Like the other overload, but tries the supplied writer first. */
  void write(ExtentMap map, long size, long offset, MemorySegment source, SectorWriter writer)
      throws IOException {
    long bytes = source.byteSize();
    if (aligned(offset, bytes) && usable(source)) {
      writeWhole(map, offset, source, writer);
      return;
    }
    long start = sectorBefore(offset);
    long end = sectorAfter(offset + bytes);
    MemorySegment memory = io.borrow(end - start);
    try {
      MemorySegment copy = memory.asSlice(0, end - start);
      if (offset > start) {
        whole(map, reads, start, copy.asSlice(0, SECTOR));
      }
      if (offset + bytes < end && (end - start > SECTOR || offset == start)) {
        whole(map, reads, end - SECTOR, copy.asSlice(end - SECTOR - start, SECTOR));
      }
      MemorySegment.copy(source, 0, copy, offset - start, bytes);
      long live = Math.max(size, offset + bytes);
      if (live < end) {
        copy.asSlice(live - start).fill((byte) 0);
      }
      writeWhole(map, start, copy, writer);
    } finally {
      io.release(memory);
    }
  }

  private void writeWhole(ExtentMap map, long offset, MemorySegment sectors, SectorWriter writer)
      throws IOException {
    if (!writer.write(offset, sectors)) {
      whole(map, IoKind.WRITE, offset, sectors);
    }
  }

  /** Transfers whole sectors and waits. */
  private void whole(ExtentMap map, IoKind kind, long offset, MemorySegment memory)
      throws IOException {
    IoWait wait = new IoWait();
    start(map, kind, offset, memory, SectorSet.NONE, wait);
    await(wait, kind.isWrite(), offset);
  }

  /** Waits for a transfer of this file. */
  void await(IoWait transfer, boolean write, long offset) throws IOException {
    transfer.await((write ? "write of " : "read of ") + path, offset);
  }

  /** Starts the device I/O for whole sectors in memory that the device can use. */
  void start(
      ExtentMap map,
      IoKind kind,
      long offset,
      MemorySegment memory,
      SectorSet unchanged,
      IoCallback done) {
    long bytes = memory.byteSize();
    int block = (int) (offset / blockBytes);
    int last = (int) ((offset + bytes - 1) / blockBytes);
    int volumeBlock = map.volumeBlock(block);
    if (volumeBlock >= 0 && map.runLength(block, last - block + 1) > last - block) {
      io.start(kind, deviceOffset(volumeBlock, offset), memory, unchanged, done);
    } else {
      startRuns(map, kind, offset, memory, unchanged, done);
    }
  }

  private void startRuns(
      ExtentMap map,
      IoKind kind,
      long offset,
      MemorySegment memory,
      SectorSet unchanged,
      IoCallback done) {
    AtomicInteger left = new AtomicInteger(1);
    AtomicReference<IOException> failure = new AtomicReference<>();
    IoCallback each =
        error -> {
          if (error != null) {
            failure.compareAndSet(null, error);
          }
          if (left.decrementAndGet() == 0) {
            done.completed(failure.get());
          }
        };
    long at = offset;
    long end = offset + memory.byteSize();
    while (at < end) {
      int block = (int) (at / blockBytes);
      int blocks = (int) Math.ceilDiv(end, (long) blockBytes) - block;
      int run = map.runLength(block, blocks);
      long runEnd = Math.min(end, (long) (block + run) * blockBytes);
      MemorySegment piece = memory.asSlice(at - offset, runEnd - at);
      int volumeBlock = map.volumeBlock(block);
      if (volumeBlock >= 0) {
        left.incrementAndGet();
        io.start(
            kind,
            deviceOffset(volumeBlock, at),
            piece,
            unchanged.slice(at - offset, runEnd - at),
            each);
      } else if (kind.isWrite()) {
        failure.compareAndSet(null, new IOException("offset " + at + " has no block to write to"));
      } else {
        piece.fill((byte) 0);
      }
      at = runEnd;
    }
    each.completed(null);
  }
}
