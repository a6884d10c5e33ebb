package io.polarj.verify.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Testbed;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.SimOs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A simulated {@link Pool} as a testbed. The rounds alternate between its databases. */
@NullMarked
final class SimulatedHosts implements Testbed {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedHosts.class);

  private final SimOs os;
  private final Pool pool;
  private final RandomStream random;
  private final List<Database> databases = new ArrayList<>();
  private @Nullable SimulatedRound current;
  private int rounds;
  private long thawNanos;
  private long repairNanos;

  SimulatedHosts(SimOs os, Pool pool, RandomStream random) {
    this.os = os;
    this.pool = pool;
    this.random = random;
  }

  @Override
  public void start() {
    pool.create();
  }

  void add(Database database) {
    databases.add(database);
  }

  List<Database> databases() {
    return List.copyOf(databases);
  }

  int rounds() {
    return rounds;
  }

  @Override
  public Injector chooseVictims(Round round) {
    rounds = round.number();
    current = new SimulatedRound(this, databases.get(rounds % databases.size()), round, random);
    return current;
  }

  /** Whether the host's proxy must serve during the current round's faults. */
  boolean isUnaffected(Host host) {
    return current != null && current.leavesServing(host);
  }

  /** Ends all faults but freezes. */
  void repair() {
    if (System.nanoTime() != repairNanos) {
      LOG.info("REPAIR");
    }
    databases.forEach(database -> database.cluster().repair());
    repairNanos = System.nanoTime();
  }

  void awaitWhole() {
    databases.forEach(database -> database.cluster().awaitWhole());
  }

  void mayFreezeFor(Duration duration) {
    thawNanos = Math.max(thawNanos, System.nanoTime() + duration.toNanos());
  }

  /** A freeze of an earlier round may outlast its repair. */
  void awaitThaw() {
    Waits.pause(Duration.ofNanos(Math.max(0, thawNanos - System.nanoTime())));
  }

  /** Ends the run at once, so that its last state is that of the failure. */
  @Override
  public void dumpThreads(Throwable failure) {
    os.fail(
        "a check failed: " + failure.getMessage(),
        failure instanceof StartException ? null : failure);
    while (true) {
      LockSupport.park();
    }
  }
}
