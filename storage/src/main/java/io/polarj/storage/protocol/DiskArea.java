package io.polarj.storage.protocol;

import java.util.Locale;

/** The parts of a disk for which a ChunkServer counts the bytes that it writes. */
public enum DiskArea {
  WAL,
  BLOCKS,
  /** Checkpoint images and pages of the block table. */
  CHECKPOINTS;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The key in {@link NodeMetrics#events}, to which counters can be added without a new format. */
  public String counter() {
    return label() + "_written_bytes";
  }
}
