package io.polarj.verify.loss;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.page.PageSettings;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.LogCodec;
import io.polarj.logstore.protocol.PageCodec;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.protocol.CtrlCodec;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.health.ClusterFacts;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.role.CtrlLogDirectory;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.protocol.codec.StorageCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster. PolarCtrl is one process outside the hosts, because its replicated store
 * cannot be simulated. The first running host, from a seeded one on, gets the primary.
 */
@NullMarked
final class SimSite {
  static final long MILLIS = 1_000_000;
  static final long CLUSTER = 1;
  static final Address POLARCTRL = new Address("polarctrl", 1);
  static final long LOG_LOSS_NANOS = 2_400 * MILLIS;
  static final LogSettings LOG =
      new LogSettings(64, 2, 1_000, 1 << 20, 10_000, 200 * MILLIS, 1_000 * MILLIS);
  static final PageSettings PAGES =
      new PageSettings(1 << 20, 400 * MILLIS, 8, 2, 4, 0, 100, 4_000 * MILLIS);
  private static final CtrlSettings CTRL =
      new CtrlSettings(CLUSTER, 1_500, 1_500, 10_000, 300, 5_000, 128, MoveSettings.DEFAULT);
  private static final long LIMIT_NANOS = 120_000 * MILLIS;

  final Deployment deployment;
  final RandomStream random;
  final SimScheduler scheduler;
  final SimFabric fabric;
  final Ledger ledger = new Ledger();
  final List<SimMachine> machines = new ArrayList<>();
  private final Hosts hosts;
  private final int firstPrimary;
  private MemoryCtrlStore store = new MemoryCtrlStore();
  private SimLoop ctrlLoop;
  private SimNetwork ctrlNetwork;
  private CompletableFuture<PolarCtrlServer> polarCtrl;
  private @Nullable SimPrimary primary;

  SimSite(Deployment deployment, long seed) {
    this.deployment = deployment;
    hosts = deployment.topology();
    random = new RandomStream(seed);
    scheduler = new SimScheduler(seed);
    fabric =
        new SimFabric(
            scheduler,
            random.split("network"),
            List.of(
                new PeerCodec(),
                new StorageCodec(),
                new CtrlCodec(),
                new LogCodec(),
                new PageCodec()));
    firstPrimary = random.nextInt(deployment.copies());
    startPolarCtrl();
    hosts.running(Host.Role.STORAGE).forEach(host -> machines.add(new SimMachine(this, host)));
    machines.forEach(SimMachine::start);
  }

  private void startPolarCtrl() {
    ctrlLoop = scheduler.newLoop("polarctrl", 0);
    ctrlNetwork = fabric.network(ctrlLoop, POLARCTRL);
    polarCtrl = PolarCtrlServer.start(ctrlLoop, ctrlNetwork, POLARCTRL, store, CTRL);
  }

  /** The manual's steps, which restart the running hosts with an empty store. */
  void rebuildStore() {
    List<SimMachine> running = running();
    running.forEach(SimMachine::crash);
    ctrlLoop.kill();
    ctrlNetwork.close();
    fabric.unblockAll();
    store = new MemoryCtrlStore();
    startPolarCtrl();
    running.forEach(SimMachine::start);
  }

  List<SimMachine> running() {
    return machines.stream().filter(SimMachine::isRunning).toList();
  }

  List<SimMachine> named(List<String> names) {
    return machines.stream().filter(machine -> names.contains(machine.host.name())).toList();
  }

  /** Separates the hosts from the others. PolarCtrl stays with one side. */
  void cutOff(List<SimMachine> some, boolean withPolarCtrl) {
    List<Address> inside = new ArrayList<>();
    List<Address> outside = new ArrayList<>();
    machines.forEach(
        machine -> (some.contains(machine) ? inside : outside).addAll(machine.addresses()));
    (withPolarCtrl ? inside : outside).add(POLARCTRL);
    for (Address one : inside) {
      for (Address other : outside) {
        fabric.block(one, other);
        fabric.block(other, one);
      }
    }
  }

  /** Moves the primary to that host. */
  void promote(SimMachine machine) {
    if (primary != null) {
      primary.stop();
    }
    primary = machine.startPrimary();
  }

  /** Lets time pass, and replaces a primary that has stopped. */
  void step() {
    scheduler.runUntil(scheduler.nowNanos() + 250 * MILLIS);
    List<SimMachine> running = running();
    if ((primary == null || primary.isStopped()) && !running.isEmpty()) {
      promote(running.get(firstPrimary % running.size()));
    }
  }

  void runFor(long nanos) {
    long endNanos = scheduler.nowNanos() + nanos;
    until("the time", () -> scheduler.nowNanos() >= endNanos);
  }

  void until(String subject, BooleanSupplier condition) {
    long deadline = scheduler.nowNanos() + LIMIT_NANOS;
    while (!condition.getAsBoolean()) {
      if (scheduler.nowNanos() > deadline) {
        throw new AssertionError(
            "waited in vain for %s: %s; the primary: %s"
                .formatted(subject, ClusterHealth.findings(facts()), primary));
      }
      step();
    }
  }

  <T> T ask(Function<Operator, T> request) {
    return await(await(polarCtrl).ask(request));
  }

  private <T> T await(CompletableFuture<T> future) {
    while (!future.isDone()) {
      scheduler.step();
    }
    return future.join();
  }

  Optional<Grant> grant() {
    return decode(store.loadLogGrants().getOrDefault(ClusterIdentity.VOLUME, ""));
  }

  static Optional<Grant> decode(String grant) {
    try {
      return CtrlLogDirectory.decode(grant);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ClusterFacts facts() {
    return ask(operator ->
        new ClusterFacts(
            hosts,
            Optional.empty(),
            operator.cluster(),
            operator.nodes(),
            operator.redundancy(),
            election(),
            deployment.usesLog()
                ? Optional.of(new ClusterFacts.Log(grant(), operator.logMembers()))
                : Optional.empty()));
  }

  private TopologyView election() {
    Map<String, MemberState> states = new TreeMap<>();
    running().forEach(machine -> states.put(machine.host.node(), MemberState.REPLICA));
    String appointed = "";
    if (primary != null && primary.serves()) {
      appointed = primary.node();
      states.put(appointed, MemberState.PRIMARY);
    }
    Topology topology =
        new Topology(
            ClusterIdentity.VOLUME,
            new Appointment(1, appointed, 1, 0),
            machines.stream()
                .map(machine ->
                    new Member(
                        machine.host.node(), Member.Phase.RUNNING, 1, 1, POLARCTRL, POLARCTRL))
                .toList());
    return new TopologyView(0, 0, topology, 0, 0, false, states);
  }
}
