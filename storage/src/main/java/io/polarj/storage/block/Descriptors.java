package io.polarj.storage.block;

import io.polarj.storage.disk.DiskGeometry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The descriptors of {@link BlockTable}, in their on-disk layout of 46 per page. The descriptor of
 * an unused block is all zeros.
 *
 * <p>A page takes memory only while one of its blocks is in use, so memory grows with the data and
 * not with the disk's size. Confined to one event loop.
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
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

  private static final byte[] UNUSED = new byte[PER_PAGE * BYTES];

  private final byte[][] pages;

  Descriptors(int pages) {
    this.pages = new byte[pages][];
  }

  static int crc(int sector) {
    return CRCS + sector * Integer.BYTES;
  }

  long getLong(int block, int field) {
    byte[] page = pages[block / PER_PAGE];
    return page == null ? 0 : (long) LONGS.get(page, at(block) + field);
  }

  int getInt(int block, int field) {
    byte[] page = pages[block / PER_PAGE];
    return page == null ? 0 : (int) INTS.get(page, at(block) + field);
  }

  short getShort(int block, int field) {
    byte[] page = pages[block / PER_PAGE];
    return page == null ? 0 : (short) SHORTS.get(page, at(block) + field);
  }

  void putLong(int block, int field, long value) {
    LONGS.set(page(block), at(block) + field, value);
  }

  void putInt(int block, int field, int value) {
    INTS.set(page(block), at(block) + field, value);
  }

  void putShort(int block, int field, int value) {
    SHORTS.set(page(block), at(block) + field, (short) value);
  }

  /** Writes all descriptors of a page. */
  void writePage(int page, ByteBuffer out) {
    out.put(pages[page] == null ? UNUSED : pages[page]);
  }

  /** Loads a block's descriptor from the buffer. */
  void readFrom(int block, ByteBuffer in, int from) {
    in.get(from, page(block), at(block), BYTES);
  }

  void clear(int block) {
    Arrays.fill(page(block), at(block), at(block) + BYTES, (byte) 0);
  }

  /** Releases a page none of whose blocks is in use. */
  void drop(int page) {
    pages[page] = null;
  }

  private byte[] page(int block) {
    int number = block / PER_PAGE;
    byte[] page = pages[number];
    if (page == null) {
      page = new byte[PER_PAGE * BYTES];
      pages[number] = page;
    }
    return page;
  }

  private static int at(int block) {
    return block % PER_PAGE * BYTES;
  }
}
