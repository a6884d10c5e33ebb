package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.Probe;

/** Rare places of the server; see {@link Probe}. */
public enum ServerProbe implements Probe {
  /** A group was handed to another voter because this disk is slow. */
  SLOW_DISK_HANDED_OVER,
  /** The same because this node applies or reclaims its log later than the other voters. */
  LAGGING_LEADER_HANDED_OVER,
  /** The same because this disk is full and those of a majority are not. */
  FULL_DISK_HANDED_OVER,
  /** A write was refused because a disk is full. */
  NO_SPACE,
  /** A write was refused because a disk, its log or the memory for writes was full for long. */
  BUSY
}
