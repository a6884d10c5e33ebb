package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * Asks where the receiver's disk has up to {@link #BLOCKS} blocks of a chunk. Any member answers,
 * with {@link BlockOffsets}. It may be sent only at format level 0.5.
 */
@NullMarked
public record LocateBlocks(ChunkId chunk, int firstBlock) implements StorageMessage {
  public static final int BLOCKS = 1024;

  public LocateBlocks {
    if (firstBlock < 0) {
      throw new IllegalArgumentException("block " + firstBlock);
    }
  }
}
