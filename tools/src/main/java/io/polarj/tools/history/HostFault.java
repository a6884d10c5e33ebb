package io.polarj.tools.history;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The faults of a campaign on three hosts. A round has at most one of each {@link Target}. */
@NullMarked
enum HostFault {
  /** No client sends anything until the round's other faults have begun. */
  IDLE(Target.LOAD),
  /** The volume grows by a chunk, and a client writes as much. */
  GROWTH(Target.LOAD),
  /** The other hosts receive nothing from the victim. */
  DROP_OUTGOING(Target.NETWORK),
  /** The victim receives nothing from the other hosts. */
  DROP_INCOMING(Target.NETWORK),
  /** One other host receives nothing from the victim, and the third reaches both. */
  DROP_LINK(Target.NETWORK),
  /** Some packets between the victim and the other hosts are lost, in both directions. */
  PACKET_LOSS(Target.NETWORK),
  KILL_ROLE(Target.PROCESSES),
  /** A power failure, after which no peer sees a connection close. */
  KILL_HOST(Target.PROCESSES),
  FREEZE_ROLE(Target.PROCESSES),
  FREEZE_HOST(Target.PROCESSES),
  /** A planned restart. */
  RESTART(Target.PROCESSES),
  /** The victim is lost, and returns with its bundle and an empty disk. */
  REPLACE(Target.PROCESSES);

  /** In the order of injection. */
  enum Target {
    LOAD,
    NETWORK,
    PROCESSES
  }

  private final Target target;

  HostFault(Target target) {
    this.target = target;
  }

  Target target() {
    return target;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
