package io.polarj.logstore.sim;

import io.polarj.logstore.protocol.LogProbe;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimNetworkFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Injects faults at random times, and right after rare events. It destroys data only within the
 * design's limits: a read quorum of log nodes and one whole copy of the pages remain.
 */
final class Nemesis {
  private final World world;
  private final RandomStream random;
  private final List<Runnable> faults = new ArrayList<>();
  private final double ambushChance;
  private boolean active = true;
  private boolean healsAfterRecovery;

  Nemesis(World world) {
    this.world = world;
    this.random = world.random.split("nemesis");
    this.ambushChance = random.nextInt(3) * 0.15;
    // Each seed has its own mix, so that some concentrate on a few kinds of faults.
    List<Runnable> all =
        List.of(
            this::crashOne,
            this::crashZone,
            this::cutPower,
            this::pauseOne,
            this::slowOne,
            this::partition,
            this::isolateWriter,
            this::isolateWriter,
            this::cutLinks,
            this::disturbNetwork,
            this::replaceWriter,
            this::replaceWriter,
            this::competeWithWriter,
            this::loseLogNodes,
            this::losePageServer,
            this::damagePage,
            this::fillDisk,
            world.fabric::unblockAll);
    for (Runnable fault : all) {
      faults.addAll(Collections.nCopies(Math.max(0, random.nextInt(5) - 1), fault));
    }
    faults.add(world.fabric::unblockAll);
    faults.add(this::competeWithWriter);
  }

  void start() {
    if (random.chance(0.5)) {
      world.directory.zonesWithoutSpares.add(any(world.logNodes()).member.zone());
    }
    world.scheduler.watch((_, probe) -> {
      if (probe == World.Event.RECOVERED && healsAfterRecovery) {
        healsAfterRecovery = false;
        later(6 * world.latencyNanos, this::healAndReplaceWriter);
      }
      boolean frequent =
          probe == World.Event.COMMITTED
              || probe == LogProbe.RING_FULL
              || probe == LogProbe.READ_FROM_DISK
              || probe == LogProbe.GAP_FILLED
              || probe == LogProbe.PAGE_READ_WAITED
              || probe == LogProbe.PAGE_SERVER_FULL;
      if (active && random.chance(frequent ? ambushChance / 20 : ambushChance)) {
        world.after(random.nextLong(world.latencyNanos), this::strike);
      }
    });
    strikeRepeatedly((20 + random.nextInt(120)) * World.MILLIS);
  }

  /** Ends all faults that are not permanent. */
  void stop() {
    active = false;
    world.directory.zonesWithoutSpares.clear();
    world.fabric.unblockAll();
    world.fabric.faults(world.soundNetwork());
    for (SimProcess process : world.processes()) {
      process.start();
      process.slowStorage(world.latencyNanos);
      if (process instanceof SimPageServer server) {
        server.store.full(false);
      }
    }
    if (world.primary.isStopped()) {
      world.startPrimary();
    }
  }

  private void strikeRepeatedly(long meanNanos) {
    later(
        2 * meanNanos,
        () -> {
          strike();
          strikeRepeatedly(meanNanos);
        });
  }

  private void strike() {
    if (active) {
      any(faults).run();
    }
  }

  private void later(long maxNanos, Runnable task) {
    world.after(
        random.nextLong(maxNanos),
        () -> {
          if (active) {
            task.run();
          }
        });
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void crash(SimProcess process, boolean powerLoss) {
    process.crash(powerLoss);
    if (!(process instanceof SimPrimary)) {
      later(random.chance(0.8) ? 50 * World.MILLIS : 2 * world.lossNanos, process::start);
    } else if (process == world.primary) {
      later(50 * World.MILLIS, world::startPrimary);
    }
  }

  private void crashOne() {
    crash(any(world.processes()), random.chance(0.5));
  }

  private void crashZone() {
    String zone = any(world.logNodes()).member.zone();
    world.processes().stream()
        .filter(process -> process.member.zone().equals(zone))
        .forEach(process -> crash(process, true));
  }

  private void cutPower() {
    boolean powerLoss = random.chance(0.7);
    world.processes().forEach(process -> crash(process, powerLoss));
  }

  private void pauseOne() {
    any(world.processes()).loop.pause(random.nextLong(600 * World.MILLIS));
  }

  private void slowOne() {
    any(world.processes()).slowStorage(random.nextLong(80 * World.MILLIS));
  }

  private void partition() {
    world.fabric.unblockAll();
    List<SimProcess> rest = new ArrayList<>(world.processes());
    List<SimProcess> side = rest.stream().filter(_ -> random.chance(0.4)).toList();
    rest.removeAll(side);
    separate(side, rest);
  }

  /** Leaves the writer with too few nodes, which then hold a tail that the others lack. */
  private void isolateWriter() {
    world.fabric.unblockAll();
    List<SimProcess> side = new ArrayList<>(List.of(world.primary));
    for (int i = random.nextInt(3); i >= 0; i--) {
      side.add(any(world.logNodes()));
    }
    List<SimProcess> rest = new ArrayList<>(world.processes());
    rest.removeAll(side);
    separate(side, rest);
    later(
        100 * World.MILLIS,
        () -> {
          world.startPrimary();
          separate(side, List.of(world.primary));
          healsAfterRecovery = random.chance(0.7);
        });
  }

  /** The next recovery meets a tail that the last one has cut, before gossip removes it. */
  private void healAndReplaceWriter() {
    world.fabric.unblockAll();
    world.primary.crash(true);
    world.startPrimary();
  }

  private void separate(List<SimProcess> some, List<SimProcess> others) {
    for (SimProcess one : some) {
      for (SimProcess other : others) {
        world.fabric.block(one.member.address(), other.member.address());
        world.fabric.block(other.member.address(), one.member.address());
      }
    }
  }

  private void cutLinks() {
    List<SimProcess> processes = world.processes();
    for (int i = random.nextInt(30); i >= 0; i--) {
      world.fabric.block(any(processes).member.address(), any(processes).member.address());
    }
  }

  private void disturbNetwork() {
    world.fabric.faults(
        new SimNetworkFaults(
            100_000,
            world.latencyNanos,
            random.nextDouble() * 0.3,
            random.nextDouble() * 0.1,
            500 * World.MILLIS,
            0.05));
  }

  private void replaceWriter() {
    crash(world.primary, true);
  }

  private void competeWithWriter() {
    world.startPrimary();
  }

  /** Destroys up to a zone and one more node at the same instant. */
  private void loseLogNodes() {
    for (int i = random.nextInt(5); i >= 0; i--) {
      SimLogNode node = any(world.logNodes());
      if (!world.canLose(node, SimLogNode::isBroken)) {
        continue;
      }
      if (random.chance(0.2)) {
        node.breakDisk();
      } else {
        node.lose();
      }
    }
    if (world.logNodes().stream().filter(SimLogNode::isBroken).count() == 3) {
      world.outside.reached(World.Event.THREE_SURVIVORS);
      replaceWriter();
    }
  }

  private void losePageServer() {
    SimPageServer server = any(world.pageServers());
    if (world.canLose(server)) {
      server.lose();
    }
  }

  private void fillDisk() {
    SimPageStore store = any(world.pageServers()).store;
    store.full(true);
    later(2 * world.lossNanos, () -> store.full(false));
  }

  private void damagePage() {
    SimPageServer server = any(world.pageServers());
    if (world.canLose(server)) {
      server.store.damageSomePage();
    }
  }
}
