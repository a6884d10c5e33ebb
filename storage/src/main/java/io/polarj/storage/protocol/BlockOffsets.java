package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * The answer to {@link LocateBlocks}. It is only a hint: a block can move at any time, and the disk
 * may lack its latest writes.
 *
 * @param offsets the position of each block on the disk, or -1. Empty if the disk has no replica of
 *     the chunk, or is not healthy.
 */
@NullMarked
public record BlockOffsets(LocateBlocks request, long[] offsets) implements StorageMessage {
  /** How long a client may use the answer. */
  public static final long LIFETIME_NANOS = 10_000_000_000L;

  public BlockOffsets {
    for (long offset : offsets) {
      if (offset != -1 && (offset < 0 || offset % StorageLimits.SECTOR_BYTES != 0)) {
        throw new IllegalArgumentException("a block at offset " + offset);
      }
    }
  }
}
