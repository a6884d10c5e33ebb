package io.polarj.engine.mtr;

import java.lang.foreign.MemorySegment;

/**
 * A page that a mini-transaction has fixed and latched in either mode. Valid until it is released
 * or the mini-transaction ends. Offsets are in bytes, and values are little-endian.
 */
public interface PageRef {
  long pageId();

  /** The page's 16 KiB, read-only. Changes go through {@link Mtr}. */
  MemorySegment memory();

  long lsn();

  int getByte(int offset);

  int getShort(int offset);

  int getInt(int offset);

  long getLong(int offset);

  void getBytes(int offset, byte[] target, int targetOffset, int length);

  Latch latch();
}
