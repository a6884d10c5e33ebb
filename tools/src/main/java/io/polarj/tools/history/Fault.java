package io.polarj.tools.history;

import java.util.Locale;

/** The faults of a campaign. A round has at most one of each {@link Target}. */
enum Fault {
  KILL(Target.PRIMARY),
  FREEZE(Target.PRIMARY),
  SWITCHOVER(Target.PRIMARY),
  /** One ChunkServer runs for a tenth of the time. */
  SLOW_SERVER(Target.MINORITY),
  /** One ChunkServer is stopped, and catches up when it continues. */
  PAUSED_SERVER(Target.MINORITY),
  KILLED_SERVER(Target.MINORITY),
  FULL_DISK(Target.MINORITY),
  FULL_DISKS(Target.SPACE),
  FULL_VOLUME(Target.SPACE),
  LOST_ARCHIVE(Target.ARCHIVE),
  STALLED_ARCHIVE(Target.ARCHIVE);

  /** In the order of injection. */
  enum Target {
    ARCHIVE,
    MINORITY,
    SPACE,
    PRIMARY
  }

  private final Target target;

  Fault(Target target) {
    this.target = target;
  }

  Target target() {
    return target;
  }

  /** Whether commits may fail or wait while it lasts. */
  boolean interruptsCommits() {
    return target == Target.PRIMARY || target == Target.SPACE;
  }

  boolean needsMounts() {
    return this == FULL_DISK || this == FULL_DISKS;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
