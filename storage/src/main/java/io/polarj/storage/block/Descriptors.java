package io.polarj.storage.block;

import io.polarj.platform.memory.SparseMemory;
import io.polarj.storage.disk.DiskGeometry;
import java.nio.ByteBuffer;

/**
 * The descriptors of {@link BlockTable}, in their on-disk layout and outside the heap. The
 * descriptor of an unused block is all zeros, and takes no memory until the block is first used.
 * Confined to one event loop.
 */
final class Descriptors {
  static final int BYTES = 88;

  static final int OWNER = 0;
  static final int LOGICAL = 8;
  static final int WRITTEN = 12;
  static final int FLAGS = 14;
  static final int BIRTH = 16;
  static final int UNTIL = 20;
  private static final int CRCS = 24;

  private static final int PER_PAGE = DiskGeometry.DESCRIPTORS_PER_PAGE;

  private final SparseMemory memory = new SparseMemory(BYTES);

  static int crc(int sector) {
    return CRCS + sector * Integer.BYTES;
  }

  long getLong(int block, int field) {
    return memory.getLong(block, field);
  }

  int getInt(int block, int field) {
    return memory.getInt(block, field);
  }

  short getShort(int block, int field) {
    return memory.getShort(block, field);
  }

  void putLong(int block, int field, long value) {
    memory.putLong(block, field, value);
  }

  void putInt(int block, int field, int value) {
    memory.putInt(block, field, value);
  }

  void putShort(int block, int field, int value) {
    memory.putShort(block, field, (short) value);
  }

  /** Writes all descriptors of a page to a little-endian buffer. */
  void writePage(int page, ByteBuffer out) {
    // JDK 25 compiles a loop over the fields again after every checkpoint, for 150 ms each time.
    memory.copyTo(page * PER_PAGE, PER_PAGE, out);
  }

  /** Loads a block's descriptor from a little-endian buffer. */
  void readFrom(int block, ByteBuffer in, int from) {
    for (int at = 0; at < BYTES; at += Long.BYTES) {
      putLong(block, at, in.getLong(from + at));
    }
  }

  void clear(int block) {
    for (int at = 0; at < BYTES; at += Long.BYTES) {
      putLong(block, at, 0);
    }
  }
}
