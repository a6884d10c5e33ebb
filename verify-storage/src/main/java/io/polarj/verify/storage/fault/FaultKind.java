package io.polarj.verify.storage.fault;

import io.polarj.platform.loop.Probe;

/** The generic faults of hosts, disks, clocks and the network. */
public enum FaultKind implements Probe {
  POWER_CUT(3),
  KILL(2),
  /** Power fails right after a disk request, before its completion is delivered. */
  POWER_CUT_AT_IO(4),
  /** Power fails repeatedly during recovery. */
  POWER_CUT_IN_RECOVERY(2),
  POWER_CUT_OF_MANY(1),
  PAUSE(4),
  ISOLATION(5),
  /** Messages between two hosts are lost in one direction. */
  ONE_WAY(2),
  /** The hosts are split into two sides that cannot communicate. */
  PARTITION(2),
  BAD_NETWORK(2),
  GOOD_NETWORK(3),
  SLOW_DISK(1),
  FAILING_DISK(1),
  FAILING_FLUSH(1),
  CLOCK_DRIFT(1),
  CLOCK_STEP(1),
  /** A fault right after a host becomes a leader or candidate, on that host or another. */
  AFTER_ELECTION(0);

  private final int weight;

  FaultKind(int weight) {
    this.weight = weight;
  }

  int weight() {
    return weight;
  }
}
