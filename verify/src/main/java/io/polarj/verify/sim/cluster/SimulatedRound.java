package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.campaign.ActiveFault;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.HostFaults;
import io.polarj.testbed.campaign.HostFaults.Link;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Testbed;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times one round's faults, and injects those that only a simulation has. The first fault mostly
 * hits the primary's host. Each further one hits any host, during the failover or the recovery.
 */
@NullMarked
final class SimulatedRound implements Testbed.Injector {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedRound.class);
  private static final long DAY_MILLIS = 86_400_000;
  private static final Set<Fault> PARTITIONS =
      EnumSet.of(Fault.DROP_OUTGOING, Fault.DROP_INCOMING, Fault.DROP_LINK);

  /** A fault that no timeout must detect is seldom worth a long wait. */
  private static final Set<Fault> NOTICED_AT_ONCE =
      EnumSet.of(
          Fault.KILL,
          Fault.KILL_PROXY,
          Fault.KILL_SUCCESSOR,
          Fault.SWITCHOVER,
          Fault.CLOCK_JUMP,
          Fault.IDLE);

  private final SimulatedHosts testbed;
  private final Database database;
  private final Cluster cluster;
  private final Round round;
  private final RandomStream random;
  private final Fault first;
  private final Host victim;
  private final Link<Machine> link;
  private final Duration duration;
  private final int failovers;
  private boolean begun;

  SimulatedRound(SimulatedHosts testbed, Database database, Round round, RandomStream random) {
    this.testbed = testbed;
    this.database = database;
    this.round = round;
    this.random = random;
    cluster = database.cluster();
    failovers = cluster.failovers();
    first = round.faults().getFirst();
    victim = random.chance(0.8) ? cluster.primary().orElseGet(this::anyHost) : anyHost();
    link = anyLink(victim.machine());
    boolean brief = NOTICED_AT_ONCE.contains(first) && random.chance(0.9);
    duration = upTo(Duration.ofSeconds(brief ? 1 : random.chance(0.3) ? 15 : 6));
  }

  /** The proxies at the ends of a partition may have no way to the primary while it lasts. */
  boolean leavesServing(Host host) {
    return isAlone()
        && PARTITIONS.contains(first)
        && cluster.hosts().contains(host)
        && host != victim
        && !(first == Fault.DROP_LINK && link.touches(host.machine()));
  }

  private boolean isAlone() {
    return round.faults().size() == 1;
  }

  @Override
  public ActiveFault inject(Fault fault) {
    if (!begun) {
      begun = true;
      return inject(fault, victim, link, duration);
    }
    pause(Duration.ofSeconds(3), 10);
    if (random.chance(0.3)) {
      testbed.repair();
    }
    Host next = anyHost();
    return inject(fault, next, anyLink(next.machine()), upTo(duration));
  }

  private ActiveFault inject(Fault fault, Host host, Link<Machine> path, Duration length) {
    LOG.info(
        "FAULT {} on {} for up to {} ms {}",
        fault,
        host,
        length.toMillis(),
        fault == Fault.DROP_LINK ? path : "");
    Machine machine = host.machine();
    switch (fault) {
      case SWITCHOVER -> cluster.requestSwitchover();
      case POWER_LOSS_EVERYWHERE -> cluster.pool().hosts().forEach(StorageHost::cutPower);
      case ISOLATE_NODE -> isolateNode(machine);
      case SLOW_DISK -> host.storage().disk().latency(Duration.ofMillis(5L << random.nextInt(8)));
      case FULL_DISK ->
          cluster.hosts().stream()
              .filter(each -> each == host || random.chance(0.5))
              .forEach(each -> each.storage().disk().full(true));
      case CLOCK_JUMP -> {
        machine.stepWallClock((random.nextLong(2 * DAY_MILLIS) - DAY_MILLIS) >> random.nextInt(16));
        machine.drift(random.nextInt(41) - 20);
      }
      case STUTTER_PROCESS, STUTTER_HOST, STUTTER_EVERYWHERE -> stutter(fault, host, length);
      default -> {
        testbed.mayFreezeFor(length);
        SimulatedControl control = new SimulatedControl(cluster, length, testbed::repair);
        return new HostFaults<>(control, round, machine, others(machine), path).inject(fault);
      }
    }
    return testbed::repair;
  }

  private void isolateNode(Machine machine) {
    int ctrl = cluster.identity().polarCtrl().port();
    int nodes = cluster.identity().databaseNode(0).port();
    others(machine).forEach(to -> cluster.tcp().lose(machine, to, p -> p == ctrl || p == nodes, 1));
  }

  private void stutter(Fault fault, Host host, Duration length) {
    if (isAlone()) {
      testbed.awaitThaw();
      cluster.awaitWhole();
      database.clients().awaitProgress();
      new Stutter(fault, cluster, host, random).playAndCheck(database);
    } else {
      new Stutter(fault, cluster, host, random).playFor(length);
    }
  }

  /** Most faults end soon after the failover that they cause. */
  @Override
  public void hold(Round unused) {
    if (PARTITIONS.contains(first)) {
      Waits.pause(duration);
    } else if (!Stutter.FAULTS.contains(first)
        && Waits.atMost(duration, Cluster.POLL, () -> cluster.failovers() > failovers)) {
      pause(Duration.ofMillis(500), 6);
    }
  }

  @Override
  public void awaitRecovery() {
    testbed.awaitWhole();
  }

  /** PolarCtrl has a machine of its own. */
  private List<Machine> others(Machine machine) {
    return Stream.concat(
            cluster.hosts().stream().map(Host::machine), Stream.of(cluster.ctrlMachine()))
        .filter(other -> other != machine)
        .toList();
  }

  /** PolarCtrl may share an end of the link, as it would share a real host. */
  private Link<Machine> anyLink(Machine machine) {
    List<Machine> others = others(machine);
    Machine other = others.get(random.nextInt(others.size()));
    Machine ctrl = cluster.ctrlMachine();
    int shared = other == ctrl ? 0 : random.nextInt(3);
    Link<Machine> path =
        new Link<>(
            shared == 1 ? List.of(machine, ctrl) : List.of(machine),
            shared == 2 ? List.of(other, ctrl) : List.of(other));
    return random.chance(0.5) ? path : path.reversed();
  }

  private Host anyHost() {
    return cluster.hosts().get(random.nextInt(cluster.hosts().size()));
  }

  /** Pauses for up to the limit, after halving it fewer than {@code halvings} times. */
  private void pause(Duration limit, int halvings) {
    LockSupport.parkNanos(upTo(limit).toNanos() >> random.nextInt(halvings));
  }

  private Duration upTo(Duration limit) {
    return Duration.ofNanos(random.nextLong(limit.toNanos() + 1));
  }

  @Override
  public String toString() {
    return victim.toString();
  }
}
