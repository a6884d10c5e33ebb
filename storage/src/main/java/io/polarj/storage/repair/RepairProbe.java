package io.polarj.storage.repair;

import io.polarj.platform.loop.Probe;

/** Rare events in sector repair. The names are exported as metrics. See {@link Probe}. */
public enum RepairProbe implements Probe {
  SECTORS_REPAIRED,
  /** A member did not reply in time. */
  MEMBER_SILENT,
  /** No member supplied the sectors in this round, so another follows. */
  NOBODY_HELPED
}
