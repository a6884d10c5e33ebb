package io.polarj.engine.redo;

import io.polarj.engine.error.EngineException;

/**
 * The redo stream. It is a sequence of 4 KiB blocks; an LSN is the byte offset in it, headers
 * included. A <i>position</i> counts payload bytes only: reserving space is one atomic addition of
 * positions, and {@link #lsn} maps it to the LSN. Positions of groups are multiples of 8.
 *
 * <pre>
 * block    0 u32 crc32c of bytes 4..4095
 *          4 u32 magic 0x504A52 and, in the low byte, the format version
 *          8 u64 block LSN (of its byte 0)
 *         16 u64 epoch: grows with every start of a writer
 *         24 u32 bytes used, header included
 *         28 u32 zero
 *         32 payload
 * group    0 u32 length, header and padding to 8 included
 *          4 u32 crc32c of bytes 8..length, then of the length field
 *          8 sections, each u32 kind, u32 length of what follows:
 *            1 page              u64 page id, page operations
 *            2 logical           u32 type, payload
 *            3 structure change  u64 index id
 * </pre>
 */
public final class RedoFormat {
  public static final int BLOCK_BYTES = 4096;
  public static final int BLOCK_HEADER = 32;
  public static final int PAYLOAD_BYTES = BLOCK_BYTES - BLOCK_HEADER;
  public static final int BLOCK_CRC = 0;
  public static final int BLOCK_MAGIC = 4;
  public static final int BLOCK_LSN = 8;
  public static final int BLOCK_EPOCH = 16;
  public static final int BLOCK_USED = 24;

  /** The format of the redo and its checkpoint. Older formats are read; newer ones are refused. */
  public static final int VERSION = 2;

  public static final int MAGIC_VALUE = 0x504A5200 | VERSION;
  public static final int GROUP_HEADER = 8;
  public static final int SECTION_HEADER = 8;
  public static final int PAGE_SECTION = 1;
  public static final int LOGICAL_SECTION = 2;
  public static final int STRUCTURE_SECTION = 3;

  static final String DIRECTORY = "/redo";

  public static final int MAX_GROUP_BYTES = 2 << 20;

  /** The first LSN of a new log. 0 means "no LSN". */
  public static final long FIRST_LSN = BLOCK_HEADER;

  private RedoFormat() {}

  /** Throws {@code Corruption} if the low byte of a magic number names a newer format. */
  public static void requireSupported(int magic, String what) {
    int version = magic & 0xff;
    if (version > VERSION) {
      throw new EngineException.Corruption(
          "%s has redo format %d, but this version of PolarJ reads formats 1 to %d; upgrade PolarJ"
              .formatted(what, version, VERSION));
    }
  }

  public static long lsn(long position) {
    return position / PAYLOAD_BYTES * BLOCK_BYTES + BLOCK_HEADER + position % PAYLOAD_BYTES;
  }

  /** The position of an LSN that points to payload. */
  public static long position(long lsn) {
    long inBlock = lsn % BLOCK_BYTES;
    if (inBlock < BLOCK_HEADER) {
      throw new IllegalArgumentException("LSN " + lsn + " points into a block header");
    }
    return lsn / BLOCK_BYTES * PAYLOAD_BYTES + inBlock - BLOCK_HEADER;
  }

  public static String fileName(long number) {
    return path("redo-%012d".formatted(number));
  }

  /** The name of file {@code number} once it has become a spare. */
  static String spareName(long number) {
    return path("spare-%012d".formatted(number));
  }

  static String path(String name) {
    return DIRECTORY + "/" + name;
  }
}
