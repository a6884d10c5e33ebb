package io.polarj.tools.campaign;

import io.polarj.server.config.StartException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The faults of all campaigns. A round has at most one of each {@link Target}. */
@NullMarked
public enum Fault {
  KILL(Target.PRIMARY),
  /** The primary continues only after another node has been appointed. */
  FREEZE(Target.PRIMARY),
  SWITCHOVER(Target.PRIMARY),
  /** One ChunkServer runs for a tenth of the time. */
  SLOW_SERVER(Target.MINORITY),
  /** One ChunkServer is stopped, and catches up when it continues. */
  PAUSED_SERVER(Target.MINORITY),
  /** The same, for up to about an election timeout. */
  BRIEFLY_PAUSED_SERVER(Target.MINORITY),
  KILLED_SERVER(Target.MINORITY),
  /** One ChunkServer is killed, and returns with an empty disk. */
  WIPED_DISK(Target.MINORITY),
  /** One ChunkServer is emptied with the operator's command, and then used again. */
  DECOMMISSION(Target.MINORITY),
  FULL_DISK(Target.MINORITY),
  TWO_KILLED_SERVERS(Target.MAJORITY),
  ALL_SERVERS_KILLED(Target.MAJORITY),
  KILLED_POLARCTRL(Target.PROCESSES),
  FULL_DISKS(Target.SPACE),
  FULL_VOLUME(Target.SPACE),
  LOST_ARCHIVE(Target.ARCHIVE),
  STALLED_ARCHIVE(Target.ARCHIVE),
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
  /** The primary's replies to the other hosts' proxies are lost, and then those links are reset. */
  BREAK_LINKS(Target.NETWORK),
  KILL_ROLE(Target.PROCESSES),
  /** The primary is killed, and so is the next one, during its promotion or directly after it. */
  KILL_SUCCESSOR(Target.PROCESSES),
  /** A power failure, after which no peer sees a connection close. */
  KILL_HOST(Target.PROCESSES),
  FREEZE_ROLE(Target.PROCESSES),
  FREEZE_HOST(Target.PROCESSES),
  /** A planned restart. */
  RESTART(Target.PROCESSES),
  /** The victim is lost, and returns with its bundle and an empty disk. */
  REPLACE(Target.PROCESSES);

  /** In the order of injection. */
  public enum Target {
    LOAD,
    ARCHIVE,
    NETWORK,
    /** Of the ChunkServers. */
    MINORITY,
    MAJORITY,
    SPACE,
    PRIMARY,
    PROCESSES
  }

  private final Target target;

  Fault(Target target) {
    this.target = target;
  }

  public Target target() {
    return target;
  }

  /** The faults with these names on the command line, where {@code all} names every offered one. */
  public static Set<Fault> parse(List<String> names, Set<Fault> offered) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (String name : names) {
      List<Fault> named =
          offered.stream()
              .filter(fault -> name.equals("all") || name.equals(fault.toString()))
              .toList();
      if (named.isEmpty()) {
        throw new StartException(
            "'" + name + "' is not a fault; choose all, or from " + EnumSet.copyOf(offered));
      }
      faults.addAll(named);
    }
    return faults;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
