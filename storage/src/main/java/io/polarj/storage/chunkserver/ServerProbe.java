package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.Probe;

/** Rare events in the server. The names are exported as metrics. See {@link Probe}. */
public enum ServerProbe implements Probe {
  /** Leadership was transferred because this disk is slow. */
  SLOW_DISK_HANDED_OVER,
  /** Leadership was transferred because this node applies or reclaims its log later than others. */
  LAGGING_LEADER_HANDED_OVER,
  /** Leadership was transferred because this disk is full and those of a majority are not. */
  FULL_DISK_HANDED_OVER,
  /** Leadership was transferred because this process did not run for three Raft heartbeats. */
  STALLED_LEADER_HANDED_OVER,
  /** A write was refused because a disk is full. */
  NO_SPACE,
  /** A write was refused because a disk, its WAL or the write-back cache stayed full. */
  BUSY,
  /** A patch omitted sectors that the leader did not have. */
  PATCH_REFUSED
}
