package io.polarj.polarctrl.store;

/** The reason for a move, most urgent first. The names are stored. */
public enum PlanKind {
  /** A replica is lost, or the chunk has too few. */
  REPAIR,
  /** The chunk has too many members. */
  TRIM,
  /** An operator requested the move. */
  OPERATOR,
  /** The replica differs from all others, which agree. */
  ODD_REPLICA,
  /** Reads from the replica's disk keep failing. */
  FAILING_DISK,
  /** The replica's disk is out of space. */
  FULL_DISK,
  /** The replica's node is decommissioned. */
  DRAIN,
  /** The replica's disk is slow. */
  SLOW_DISK,
  /** The replica shares a host or a rack with another, and a better node exists. */
  SPREAD,
  /** The replica's node is fuller than others. */
  REBALANCE;

  /** Whether the move corrects the chunk's number of replicas. */
  public boolean protects() {
    return compareTo(OPERATOR) < 0;
  }

  /** Whether the move evacuates a disk that still works. */
  public boolean evacuates() {
    return this == FAILING_DISK || this == FULL_DISK || this == SLOW_DISK;
  }
}
