package io.polarj.testbed.campaign;

import io.polarj.server.config.StartException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The faults of all campaigns, real and simulated. Each testbed offers some of them. Faults that
 * overlap on real processes differ in their {@link Target}.
 */
@NullMarked
public enum Fault {
  KILL(Target.PRIMARY, "kill-node"),
  /** On one host, the primary continues only after another node has been appointed. */
  FREEZE(Target.PRIMARY, "freeze-node"),
  SWITCHOVER(Target.PRIMARY),
  /** One ChunkServer runs for a tenth of the time. */
  SLOW_SERVER(Target.MINORITY),
  /** One ChunkServer is stopped, and catches up when it continues. */
  PAUSED_SERVER(Target.MINORITY),
  /** The same, for up to about an election timeout. */
  BRIEFLY_PAUSED_SERVER(Target.MINORITY),
  KILLED_SERVER(Target.MINORITY, "kill-chunkserver"),
  /** One ChunkServer is killed, and returns with an empty disk. */
  WIPED_DISK(Target.MINORITY),
  /** One ChunkServer is emptied with the operator's command, and then used again. */
  DECOMMISSION(Target.MINORITY),
  FULL_DISK(Target.MINORITY),
  TWO_KILLED_SERVERS(Target.MAJORITY),
  ALL_SERVERS_KILLED(Target.MAJORITY),
  KILLED_POLARCTRL(Target.PROCESSES, "kill-polarctrl"),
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
  /** The primary's replies to the other hosts' proxies are lost, until those links have failed. */
  BREAK_LINKS(Target.NETWORK),
  KILL_ROLE(Target.PROCESSES),
  /** The primary is killed, and so is the next one, during its promotion or directly after it. */
  KILL_SUCCESSOR(Target.PROCESSES),
  /** A power failure, after which no peer sees a connection close. */
  KILL_HOST(Target.PROCESSES, "power-loss"),
  FREEZE_ROLE(Target.PROCESSES),
  FREEZE_HOST(Target.PROCESSES),
  /** A planned restart. */
  RESTART(Target.PROCESSES),
  /** The victim is lost, and returns with its bundle and an empty disk. */
  REPLACE(Target.PROCESSES),
  KILL_PROXY(Target.PROCESSES),
  /** The node's replies to the other hosts' proxies are lost, and then the node is killed. */
  KILL_UNHEARD_NODE(Target.PROCESSES),
  POWER_LOSS_EVERYWHERE(Target.PROCESSES),
  /** The node loses PolarCtrl and the other nodes, but keeps its storage and its clients. */
  ISOLATE_NODE(Target.NETWORK),
  SLOW_DISK(Target.MINORITY),
  /** The wall clock steps by up to a day, and both clocks change their rate by up to 2%. */
  CLOCK_JUMP(Target.PROCESSES),
  /** One of the victim's processes is frozen repeatedly. */
  STUTTER_PROCESS(Target.PROCESSES),
  STUTTER_HOST(Target.PROCESSES),
  STUTTER_EVERYWHERE(Target.PROCESSES);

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

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> aliases;

  Fault(Target target, String... aliases) {
    this.target = target;
    this.aliases = List.of(aliases);
  }

  public Target target() {
    return target;
  }

  /** The faults with these names on the command line, where {@code all} names every offered one. */
  public static Set<Fault> parse(List<String> names, Set<Fault> offered) {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (String name : names) {
      List<Fault> named =
          offered.stream().filter(fault -> name.equals("all") || fault.isNamed(name)).toList();
      if (named.isEmpty()) {
        throw new StartException(
            "'" + name + "' is not a fault; choose all, or from " + EnumSet.copyOf(offered));
      }
      faults.addAll(named);
    }
    return faults;
  }

  public boolean isNamed(String name) {
    return name.equals(toString()) || aliases.contains(name);
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
