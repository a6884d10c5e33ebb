package io.polarj.storage.store;

import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.memory.LazyMemory;
import io.polarj.platform.progress.Progress;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.disk.DiskGeometry;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;

/** Reads and writes the pages of the block table, several at a time. Confined to one event loop. */
final class TablePages {
  private static final int PAGE_BYTES = DiskGeometry.PAGE_BYTES;
  private static final int PAGES_PER_READ = 128;
  private static final int READS_IN_FLIGHT = 8;
  private static final int WRITES_IN_FLIGHT = 64;

  private final Disk disk;

  /**
   * Holds a checkpoint's pages. After a large deletion, they would exceed the JVM's direct memory.
   */
  private MemorySegment staging = MemorySegment.NULL;

  TablePages(Disk disk) {
    this.disk = disk;
  }

  /** Loads the pages that a checkpoint lists. */
  void read(long[] versions, Progress progress, IoCallback done) {
    progress.addTotal(2L * PAGE_BYTES * versions.length);
    disk.table.pageVersions(versions);
    IoWindow.run(
        Math.ceilDiv(versions.length, PAGES_PER_READ),
        READS_IN_FLIGHT,
        (number, next) -> {
          int first = number * PAGES_PER_READ;
          int end = Math.min(first + PAGES_PER_READ, versions.length);
          ByteBuffer buffer = disk.buffers.take((end - first) * 2 * PAGE_BYTES);
          DeviceRange.transfer(
              disk.table.geometry().tableRanges(first, end),
              buffer,
              disk.device::read,
              error -> {
                IOException failure = error != null ? error : decode(first, end, buffer);
                disk.buffers.release(buffer);
                progress.advance(2L * PAGE_BYTES * (end - first));
                next.completed(failure);
              });
        },
        done);
  }

  private IOException decode(int first, int end, ByteBuffer buffer) {
    try {
      for (int page = first; page < end; page++) {
        long version = disk.table.pageVersions()[page];
        if (version != 0) {
          disk.table.decodePage(
              page, buffer, (2 * (page - first) + (int) (version & 1)) * PAGE_BYTES);
        }
      }
      return null;
    } catch (DiskFormatException e) {
      return e;
    }
  }

  /** Encodes all pages at once, so that they are consistent, and writes them without a flush. */
  void write(BitSet changed, IoCallback done) {
    int[] pages = changed.stream().toArray();
    if (staging.byteSize() < (long) pages.length * PAGE_BYTES) {
      staging = LazyMemory.allocate(Arena.ofAuto(), 2L * pages.length * PAGE_BYTES);
    }
    for (int i = 0; i < pages.length; i++) {
      disk.table.encodePage(pages[i], staged(i));
    }
    IoWindow.Request write =
        (i, next) -> disk.device.write(disk.table.pageOffset(pages[i]), staged(i), next);
    IoCallback written =
        error -> {
          LazyMemory.discard(staging);
          done.completed(error);
        };
    disk.tableSpace.await(
        changed.length(), () -> IoWindow.run(pages.length, WRITES_IN_FLIGHT, write, written));
  }

  private ByteBuffer staged(int number) {
    return staging
        .asSlice((long) number * PAGE_BYTES, PAGE_BYTES)
        .asByteBuffer()
        .order(ByteOrder.LITTLE_ENDIAN);
  }
}
