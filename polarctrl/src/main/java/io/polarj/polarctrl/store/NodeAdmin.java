package io.polarj.polarctrl.store;

/** The administrative state of a node. The names are stored. */
public enum NodeAdmin {
  IN_SERVICE,
  /** Decommissioned by an operator: its replicas are moved away and it gets no new ones. */
  DRAINING,
  /**
   * Its heartbeats timed out, and its replicas are rebuilt elsewhere. Ends with the next heartbeat.
   */
  LOST_BY_SILENCE,
  /** Declared lost by an operator. Ends when it is recommissioned. */
  LOST_BY_ORDER;

  public boolean lost() {
    return this == LOST_BY_SILENCE || this == LOST_BY_ORDER;
  }
}
