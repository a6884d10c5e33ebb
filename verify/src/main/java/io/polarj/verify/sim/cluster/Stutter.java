package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.workload.ClientThreads.Client;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Freezes processes repeatedly, as a host that swaps does. Clients must make progress in the
 * windows between the freezes. The limits count only those windows, so they hold for every rhythm.
 */
@NullMarked
final class Stutter {
  private static final Logger LOG = LoggerFactory.getLogger(Stutter.class);
  static final Set<Fault> FAULTS =
      Set.of(Fault.STUTTER_PROCESS, Fault.STUTTER_HOST, Fault.STUTTER_EVERYWHERE);

  private static final int CHECKS = 3;

  /** Processes that pause together need no election, so this only covers the think times. */
  private static final Duration SHARED_LIMIT = Duration.ofMillis(1_500);

  /** Covers the elections of the chunks' leaders and of the primary. */
  private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(9);

  private final Fault fault;
  private final Host victim;
  private final RandomStream random;
  private final List<SimProcess> processes;
  private final Duration window;
  private final long meanFreezeMillis;

  Stutter(Fault fault, Cluster cluster, Host victim, RandomStream random) {
    this.fault = fault;
    this.victim = victim;
    this.random = random;
    List<SimProcess> local = victim.machine().processes();
    processes =
        switch (fault) {
          case STUTTER_PROCESS ->
              local.isEmpty() ? local : List.of(local.get(random.nextInt(local.size())));
          case STUTTER_HOST -> local;
          case STUTTER_EVERYWHERE ->
              Stream.concat(
                      cluster.hosts().stream().map(Host::machine), Stream.of(cluster.ctrlMachine()))
                  .flatMap(machine -> machine.processes().stream())
                  .toList();
          default -> throw new IllegalArgumentException(fault + " does not repeat");
        };
    window = Duration.ofMillis(3_000 >> random.nextInt(4));
    meanFreezeMillis = 4_000 >> random.nextInt(3);
    LOG.info("{}", this);
  }

  /** Checks nothing, because other faults are active. */
  void playFor(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    do {
      freezeAndRun();
    } while (System.nanoTime() - end < 0);
  }

  /** The cluster must be healthy. If all hosts pause, the victim then also loses power. */
  void playAndCheck(Database database) {
    boolean shared = fault == Fault.STUTTER_EVERYWHERE;
    for (int check = 0; check < CHECKS; check++) {
      requireProgress(database.clients().probes(), shared ? SHARED_LIMIT : FAILOVER_LIMIT);
    }
    if (shared) {
      LOG.info("FAULT {} on {}", Fault.KILL_HOST, victim);
      victim.storage().cutPower();
      requireProgress(
          database.clients().probes().stream()
              .filter(each -> database.hostOf(each.port()) != victim)
              .toList(),
          FAILOVER_LIMIT);
    }
  }

  private void requireProgress(List<Client> clients, Duration limit) {
    long since = System.nanoTime();
    Duration ran = Duration.ZERO;
    for (List<Client> stalled = clients; !stalled.isEmpty(); ran = ran.plus(window)) {
      if (ran.compareTo(limit) >= 0) {
        throw new StartException(
            "these clients stall for %d ms between pauses: %s".formatted(ran.toMillis(), stalled));
      }
      freezeAndRun();
      stalled = stalled.stream().filter(each -> !each.progress().succeededAfter(since)).toList();
    }
    LOG.info("the clients were served within {} ms between pauses", ran.toMillis());
  }

  private void freezeAndRun() {
    Duration freeze = Duration.ofMillis(meanFreezeMillis / 2 + random.nextLong(meanFreezeMillis));
    processes.forEach(process -> process.freeze(freeze));
    Waits.pause(freeze.plus(window));
  }

  @Override
  public String toString() {
    return "freezes of about %d ms after every %d ms: %s"
        .formatted(meanFreezeMillis, window.toMillis(), processes);
  }
}
