package io.polarj.testbed.storage;

import io.polarj.platform.Hashes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;

/**
 * The self-verifying contents of a page. A page is written by one request and has one version. Each
 * 4 KiB block holds a magic number, its volume address, the version, filler derived from both, and
 * a CRC32C. An all-zero page is version 0: never written.
 */
final class Page {
  static final int BLOCK_BYTES = 4096;
  static final int BLOCKS = 4;
  static final int BYTES = BLOCKS * BLOCK_BYTES;
  private static final long MAGIC = 0x504A_5452_4941_4C31L;
  private static final int CRC_AT = BLOCK_BYTES - 4;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;

  /** The page is corrupt or torn. */
  static final class BadPageException extends Exception {
    private static final long serialVersionUID = 1;

    BadPageException(String message) {
      super(message);
    }
  }

  private Page() {}

  static void fill(MemorySegment page, long address, long version) {
    for (int block = 0; block < BLOCKS; block++) {
      long at = (long) block * BLOCK_BYTES;
      long state = (address + at) * 0x9E37_79B9_7F4A_7C15L ^ version;
      page.set(LONG, at, MAGIC);
      page.set(LONG, at + 8, address + at);
      page.set(LONG, at + 16, version);
      for (int i = 24; i < CRC_AT - 7; i += 8) {
        state = state * 6_364_136_223_846_793_005L + 1_442_695_040_888_963_407L;
        page.set(LONG, at + i, state);
      }
      page.set(INT, at + CRC_AT - 4, 0);
      page.set(INT, at + CRC_AT, crc(page, at));
    }
  }

  /** Returns the page's version, after checking that all blocks are valid and have that version. */
  static long version(MemorySegment page, long address) throws BadPageException {
    long version = blockVersion(page, 0, address);
    for (int block = 1; block < BLOCKS; block++) {
      long other = blockVersion(page, block, address);
      if (other != version) {
        throw new BadPageException(
            "torn: block 0 has version " + version + ", block " + block + " version " + other);
      }
    }
    return version;
  }

  private static long blockVersion(MemorySegment page, int block, long address)
      throws BadPageException {
    long at = (long) block * BLOCK_BYTES;
    if (page.get(LONG, at) == 0 && page.get(LONG, at + 16) == 0) {
      if (page.asSlice(at, BLOCK_BYTES).mismatch(ZEROS) >= 0) {
        throw new BadPageException("block " + block + " is zero in part");
      }
      return 0;
    }
    if (page.get(LONG, at) != MAGIC || page.get(INT, at + CRC_AT) != crc(page, at)) {
      throw new BadPageException("block " + block + " has a wrong checksum");
    }
    if (page.get(LONG, at + 8) != address + at) {
      throw new BadPageException(
          "block " + block + " belongs to address " + page.get(LONG, at + 8));
    }
    return page.get(LONG, at + 16);
  }

  private static final MemorySegment ZEROS = MemorySegment.ofArray(new byte[BLOCK_BYTES]);

  private static int crc(MemorySegment page, long at) {
    ByteBuffer bytes = page.asSlice(at, CRC_AT).asByteBuffer();
    return Hashes.crc32c(bytes);
  }
}
