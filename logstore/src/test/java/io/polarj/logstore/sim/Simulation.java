package io.polarj.logstore.sim;

import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimNetwork;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One seed: a period of faults, then progress with as few as four log nodes, then a comparison of
 * every surviving copy with the oracle.
 */
final class Simulation {
  private static final long FAULT_NANOS = 1000 * World.MILLIS;
  private static final long DEADLINE_NANOS = 20_000 * World.MILLIS;
  private static final int PROGRESS_BATCHES = 10;

  final World world;
  private final RandomStream random;

  Simulation(long seed) {
    world = new World(seed);
    random = world.random.split("simulation");
  }

  void run() {
    Nemesis nemesis = new Nemesis(world);
    nemesis.start();
    world.runFor(FAULT_NANOS);
    nemesis.stop();
    withdrawNodes();
    int before = world.oracle.durableBatches();
    await("commits", () -> world.oracle.durableBatches() >= before + PROGRESS_BATCHES);
    world.writing = false;
    await("the newest writer", world.primary::isIdle);
    await("the log nodes' gaps", this::logNodesAreComplete);
    await("the follower", () -> world.replica.lsn() == world.oracle.durableLsn());
    await("the page servers", this::pageServersHaveStoredEverything);
    comparePages();
  }

  /** In some seeds, only four log nodes work, and none is replaced. */
  private void withdrawNodes() {
    Predicate<SimLogNode> gone = node -> node.isBroken() || !node.isRunning();
    if (random.chance(0.5) || world.logNodes().stream().filter(gone).count() > 2) {
      return;
    }
    world.directory.hasSpareLogNodes = false;
    // A replacement that is being stored would invalidate the count.
    world.directory.crash(false);
    world.directory.start();
    for (int i = 0; i < 8 && world.logNodes().stream().filter(gone).count() < 2; i++) {
      SimLogNode node = world.logNodes().get(random.nextInt(Layout.COPIES));
      if (world.canLose(node, gone)) {
        node.crash(true);
      }
    }
    if (world.logNodes().stream().filter(gone).count() == 2) {
      world.outside.reached(World.Event.PROGRESS_WITH_FOUR_NODES);
    }
  }

  private boolean logNodesAreComplete() {
    return world.directory.grant().formerNodes().isEmpty()
        && world.logNodes().stream()
            .allMatch(node ->
                (node.isBroken() || !node.isRunning())
                    ? !world.directory.hasSpareLogNodes
                    : node.status()
                        .filter(status -> status.completeLsn() == world.oracle.durableLsn())
                        .isPresent());
  }

  private boolean pageServersHaveStoredEverything() {
    boolean scrubs = world.pageSettings.scrubPagesPerTick() > 0;
    return world.directory.grant().layout().vacancies().isEmpty()
        && world.pageServers().stream()
            .allMatch(server ->
                server.isRunning()
                    && server.status().storedLsn() == world.oracle.durableLsn()
                    && (!scrubs || server.store.damagedPageIds().isEmpty()));
  }

  private void comparePages() {
    long lsn = world.oracle.durableLsn();
    for (SimPageServer server : world.pageServers()) {
      if (server.store.pageIds().stream().anyMatch(world.oracle::isDropped)) {
        throw new Violation("P1", "%s keeps pages of a dropped tablespace", server.member);
      }
    }
    Member chosen = world.pageServers().get(random.nextInt(world.pageServers().size())).member;
    SimNetwork network = world.fabric.network(world.outside, new Address("checker", 1));
    PageClient client =
        new PageClient(
            world.outside,
            network,
            ModelFormat.INSTANCE,
            world.settings,
            world.pageSettings,
            List.of(chosen));
    Set<Long> unread = new TreeSet<>(world.oracle.pageIds());
    unread.removeIf(world.oracle::isDropped);
    List.copyOf(unread).forEach(pageId -> readUntilAnswered(client, pageId, lsn, unread));
    await("the final page reads", () -> unread.isEmpty() || world.process(chosen).isLost());
  }

  private void readUntilAnswered(PageClient client, long pageId, long lsn, Set<Long> unread) {
    client.read(
        pageId,
        lsn,
        lsn,
        (outcome, page) -> {
          world.oracle.pageRead(pageId, lsn, outcome, page);
          if (outcome == Outcome.UNAVAILABLE) {
            readUntilAnswered(client, pageId, lsn, unread);
          } else {
            unread.remove(pageId);
          }
        });
  }

  private void await(String subject, BooleanSupplier condition) {
    long deadline = world.scheduler.nowNanos() + DEADLINE_NANOS;
    while (!condition.getAsBoolean()) {
      if (world.scheduler.nowNanos() > deadline) {
        throw new Violation("L7", "no progress of %s\n%s", subject, describe());
      }
      world.runFor(20 * World.MILLIS);
    }
  }

  private String describe() {
    StringBuilder text = new StringBuilder();
    Grant grant = world.directory.grant();
    text.append(
        "epoch %d, durable %d, follower %d, former sets %d%n"
            .formatted(
                grant.epoch(),
                world.oracle.durableLsn(),
                world.replica.lsn(),
                grant.formerNodes().size()));
    text.append(world.settings).append('\n').append(world.pageSettings).append('\n');
    world.logNodes().forEach(node -> text.append(node.status()).append('\n'));
    for (SimPageServer server : world.pageServers()) {
      text.append(
          "%s, running %b, damaged %s%n"
              .formatted(server.status(), server.isRunning(), server.store.damagedPageIds()));
    }
    return text.toString();
  }
}
