package io.polarj.verify.storage.cluster;

import io.polarj.platform.loop.Probe;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.store.MemoryCtrlStore;

/** PolarCtrl on its own host. Its store survives restarts. */
final class CtrlHost {
  static final Address ADDRESS = new Address("polarctrl", 1);
  private static final long MILLI = 1_000_000L;

  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final SimLoop supervisor;
  private final CtrlSettings settings;
  private final MemoryCtrlStore store = new MemoryCtrlStore();
  private SimLoop loop;
  private SimNetwork network;
  private PolarCtrlServer server;

  enum Fault implements Probe {
    POLAR_CTRL_DOWN,
    POLAR_CTRL_AWAY_FOR_HOURS
  }

  /** {@code supervisor} is the loop that restarts it. */
  CtrlHost(SimScheduler scheduler, SimFabric fabric, SimLoop supervisor, MoveSettings moves) {
    this.scheduler = scheduler;
    this.fabric = fabric;
    this.supervisor = supervisor;
    this.settings = CtrlSettings.forCluster(ServerNode.CLUSTER).withMoves(moves);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
  void start() {
    loop = scheduler.newLoop("polarctrl", 0);
    network = fabric.network(loop, ADDRESS);
    PolarCtrlServer.start(loop, network, ADDRESS, store, settings)
        .thenAccept(started -> server = started);
  }

  /** Returns null while it is down or starting. */
  PolarCtrlServer server() {
    return server;
  }

  void pause(long nanos) {
    loop.pause(nanos);
  }

  void kill() {
    server = null;
    loop.kill();
    network.close();
  }

  /** Kills PolarCtrl, schedules its restart and describes the fault. */
  String restartLater(RandomStream rng) {
    long nanos = MILLI * (1 + rng.nextLong(2_000));
    if (!loop.dead()) {
      kill();
      supervisor.schedule(nanos, this::start);
    }
    return "for " + nanos / MILLI + " ms";
  }
}
