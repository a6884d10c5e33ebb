package io.polarj.storage.store;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.memory.LazyMemory;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.disk.WriteCount;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The bytes of the newest checkpoint image, and the pages in which each checkpoint area differs
 * from them. Only those pages are written, so a checkpoint's size follows the changes and not the
 * disk's capacity. The first write to each area is complete. Confined to one event loop.
 */
final class ImageBuffer {
  private static final int PAGE_BYTES = DiskGeometry.PAGE_BYTES;
  private static final int MAX_BYTES = 1 << 30;
  private static final int MAX_PAGES_PER_WRITE = 256;
  private static final int WRITES_IN_FLIGHT = 8;

  private record Run(int from, int end) {}

  private final DiskGeometry geometry;
  private final ByteBuffer bytes;
  private final List<BitSet> stale = List.of(new BitSet(), new BitSet());

  ImageBuffer(DiskGeometry geometry) {
    this.geometry = geometry;
    int capacity = capacity(geometry);
    bytes =
        LazyMemory.allocate(Arena.ofAuto(), capacity).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    stale.forEach(pages -> pages.set(0, capacity / PAGE_BYTES));
  }

  /** The size of the largest image. */
  static int capacity(DiskGeometry geometry) {
    return (int) Math.min(MAX_BYTES, geometry.checkpointAreaBytes());
  }

  DiskGeometry geometry() {
    return geometry;
  }

  /** The content, for reading only. */
  ByteBuffer bytes() {
    return bytes;
  }

  /** Sets a word at a multiple of 8. */
  void putLong(int at, long value) {
    if (bytes.getLong(at) != value) {
      bytes.putLong(at, value);
      for (BitSet pages : stale) {
        pages.set(at / PAGE_BYTES);
      }
    }
  }

  /** Sets bytes from a multiple of 8, and pads them with zeros to the next one. */
  void put(int at, byte[] source) {
    ByteBuffer words =
        ByteBuffer.wrap(Arrays.copyOf(source, Math.ceilDiv(source.length, Long.BYTES) * Long.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < words.capacity(); i += Long.BYTES) {
      putLong(at + i, words.getLong(i));
    }
  }

  /**
   * Brings the first {@code length} bytes of the generation's area up to date, without a flush. The
   * content must not change meanwhile.
   */
  void write(BlockDevice device, long generation, int length, WriteCount count, IoCallback done) {
    BitSet area = stale.get((int) (generation & 1));
    BitSet pages = area.get(0, Math.ceilDiv(length, PAGE_BYTES));
    area.andNot(pages);
    List<Run> runs = new ArrayList<>();
    for (int page = pages.nextSetBit(0); page >= 0; ) {
      int end = Math.min(pages.nextClearBit(page), page + MAX_PAGES_PER_WRITE);
      runs.add(new Run(page * PAGE_BYTES, end * PAGE_BYTES));
      page = pages.nextSetBit(end);
    }
    IoWindow.run(
        runs.size(),
        WRITES_IN_FLIGHT,
        (number, written) -> {
          Run run = runs.get(number);
          DeviceRange.transfer(
              geometry.checkpointRanges(generation, run.from, run.end),
              bytes.slice(run.from, run.end - run.from),
              device::write,
              written);
        },
        done);
    count.add(runs.size(), (long) pages.cardinality() * PAGE_BYTES);
  }
}
