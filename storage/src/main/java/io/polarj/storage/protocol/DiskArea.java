package io.polarj.storage.protocol;

import java.util.Locale;

/** The parts of a disk for which a ChunkServer counts its writes. */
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

  /** The key of the number of write requests. */
  public String requestCounter() {
    return label() + "_write_requests";
  }
}
