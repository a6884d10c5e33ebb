package io.polarj.logstore.protocol;

import io.polarj.platform.loop.Probe;

/** The rare events of this module, which the simulator and the metrics count. */
public enum LogProbe implements Probe {
  TORN_FRAME,
  RING_FULL,
  RING_WRAPPED,
  READ_FROM_DISK,
  LOG_TRUNCATED,
  LOG_SKIPPED,
  GAP_FILLED,
  VIEW_FROM_PEER,
  WRITER_FENCED,
  WRITER_CHANGED_EPOCH,
  RECOVERY_STALLED,
  LOG_NODE_REPLACED,
  PAGE_SERVER_REPLACED,
  PAGE_SERVER_VACATED,
  PAGE_SERVER_SEEDED,
  PAGE_SERVER_FULL,
  PAGE_SERVER_OUT_OF_SPACE,
  PAGE_READ_WAITED,
  PAGE_FROM_PEER
}
