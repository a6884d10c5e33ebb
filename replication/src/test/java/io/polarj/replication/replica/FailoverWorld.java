package io.polarj.replication.replica;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetworkFaults;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.topology.Coordinator;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyCodec;
import io.polarj.polarctrl.topology.TopologyMessage;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.protocol.ReplicationCodec;
import java.util.ArrayList;
import java.util.List;

/** PolarCtrl's coordinator and three nodes in virtual time. Invariants are checked per event. */
final class FailoverWorld implements Coordinator.Storage {
  static final String VOLUME = "db";
  static final Address CTRL = new Address("ctrl", 1);
  static final ReplicationSettings SETTINGS = ReplicationSettings.defaults();

  final RandomStream random;
  final SimScheduler scheduler;
  final SimFabric fabric;
  final SimVolume volume = new SimVolume();
  final List<SimNode> nodes = new ArrayList<>();
  Topology stored = Topology.empty(VOLUME);
  SimLoop ctrl;
  String outsideWriter = "";
  boolean storageUp = true;
  long recoveryNanos;
  double recoveryFailureRate;
  long maxStepNanos = 40 * SimWorld.MILLI;

  private final TopologyClient supervisor;
  private long issuedEpoch;
  private long incarnations;

  FailoverWorld(long seed) {
    random = new RandomStream(seed);
    scheduler = new SimScheduler(seed);
    fabric =
        new SimFabric(
            scheduler,
            random.split("network"),
            List.of(new ReplicationCodec(), new TopologyCodec()));
    restartCtrl();
    SimLoop loop = scheduler.newLoop("supervisor", 0);
    supervisor =
        new TopologyClient(
            loop, fabric.network(loop, new Address("supervisor", 1)), CTRL, VOLUME, 1, _ -> {});
    for (int number = 0; number < 3; number++) {
      nodes.add(new SimNode(this, number, ++incarnations));
      run(500);
    }
  }

  void restartCtrl() {
    if (ctrl != null) {
      ctrl.kill();
    }
    ctrl = scheduler.newLoop("ctrl", 0);
    Coordinator coordinator = new Coordinator(this);
    coordinator.restore(stored);
    fabric
        .network(ctrl, CTRL)
        .listen(CTRL, (from, message) -> coordinator.onMessage(from, (TopologyMessage) message));
    tick(coordinator);
  }

  private void tick(Coordinator coordinator) {
    coordinator.tick();
    ctrl.schedule(TopologyMessage.TICK_NANOS, () -> tick(coordinator));
  }

  void kill(SimNode node, boolean reported) {
    node.replica.kill();
    if (reported) {
      var _ = supervisor.send(TopologyAction.EXITED, node.member.name(), node.member.pid());
    }
  }

  void restartDeadNodes() {
    for (int number = 0; number < nodes.size(); number++) {
      if (nodes.get(number).loop.dead()) {
        nodes.set(number, new SimNode(this, number, ++incarnations));
      }
    }
  }

  void switchOver(SimNode to) {
    var _ = supervisor.send(TopologyAction.SWITCHOVER, to.member.name(), term());
  }

  void cut(SimNode node, Address from) {
    fabric.block(node.replica.address, from);
    fabric.block(from, node.replica.address);
  }

  /** Separates the group from PolarCtrl and the other nodes, but not from storage. */
  void isolate(List<SimNode> group) {
    for (SimNode node : group) {
      cut(node, CTRL);
      nodes.stream()
          .filter(other -> !group.contains(other))
          .forEach(other -> cut(node, other.replica.address));
    }
  }

  void heal() {
    fabric.unblockAll();
    fabric.faults(SimNetworkFaults.NONE);
    storageUp = true;
    recoveryFailureRate = 0;
    maxStepNanos = 40 * SimWorld.MILLI;
    restartDeadNodes();
    nodes.forEach(node -> node.reachesStorage = true);
    if (ctrl.dead()) {
      restartCtrl();
    }
  }

  long term() {
    return stored.appointment().term();
  }

  List<SimNode> primaries() {
    return nodes.stream().filter(SimNode::serves).toList();
  }

  void run(long millis) {
    long until = scheduler.nowNanos() + millis * SimWorld.MILLI;
    while (scheduler.nowNanos() < until && scheduler.step()) {
      nodes.forEach(SimNode::advanceToBounds);
      nodes.forEach(SimNode::check);
      if (primaries().size() > 1) {
        throw new AssertionError("two nodes serve as the primary");
      }
    }
    nodes.forEach(node -> node.replica.checkReads(() -> "at " + scheduler.nowNanos()));
  }

  long issueEpoch(long after) {
    if (ctrl.dead() || after != issuedEpoch) {
      throw new IllegalStateException("the epoch was not granted");
    }
    return ++issuedEpoch;
  }

  @Override
  public long epoch(String name) {
    return issuedEpoch;
  }

  @Override
  public String liveWriter(String name) {
    return outsideWriter;
  }

  @Override
  public boolean available(String name) {
    return storageUp;
  }

  @Override
  public void save(Topology topology) {
    stored = topology;
  }
}
