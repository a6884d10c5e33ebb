package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Host;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.Handoff;
import io.polarj.server.route.RelayHandoff;
import io.polarj.server.route.TopologyRoutes;
import io.polarj.server.standby.StandbySetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the roles of a {@link HostPlan} through a {@link Launcher}, and owns the host's client
 * ports. It starts the roles in order of need and stops them in reverse, also after a failed start.
 * Hosts may start in any order.
 *
 * <p>It then follows PolarCtrl's view: it routes clients to the current primary and replicas, and
 * starts or stops those of its nodes that operators add or remove, on one thread of its own.
 */
final class Supervisor implements Cluster {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private static final Duration SUCCESSOR_LIMIT = Duration.ofSeconds(10);

  private final HostPlan plan;
  private final ClusterIdentity cluster;
  private final Ports ports;
  private final Launcher launcher;
  private final BranchLauncher branchLauncher;
  private final DataDirectory directory;
  private final Consumer<String> progress;
  private final StartupWait waits;
  private final RunningRoles storage;
  private final RunningRoles nodes;
  private final RunningRoles proxy;
  private final List<String> endpoints = new ArrayList<>();
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("supervisor").factory());
  private TopologyConnection topology;
  private ClientRouter router;
  private volatile TopologyView view;
  private volatile boolean serving;

  /** Takes over the launcher and the directory's lock. */
  Supervisor(
      HostPlan plan,
      Launcher launcher,
      BranchLauncher branchLauncher,
      DataDirectory directory,
      Consumer<String> progress) {
    this.plan = plan;
    this.launcher = launcher;
    this.branchLauncher = branchLauncher;
    this.directory = directory;
    this.progress = progress;
    cluster = plan.cluster();
    ports = plan.ports();
    waits = new StartupWait(plan.startLimit(), progress);
    storage = new RunningRoles(launcher);
    nodes = new RunningRoles(launcher);
    proxy = new RunningRoles(launcher);
  }

  void start(Optional<StandbySetup> standby, Optional<IntConsumer> beforeClients) {
    List<Branch> branches = Branch.list(plan.data());
    if (plan.runs(Host.Role.POLARCTRL)) {
      progress.accept("polarctrl");
      announce(storage.start(List.of(new RoleSpec.PolarCtrl())));
    }
    topology = new TopologyConnection(cluster, launcher.networks());
    Founding founding = new Founding(plan, launcher.networks(), topology, waits);
    if (plan.runs(Host.Role.STORAGE)) {
      founding.recogniseLostDisks();
      if (cluster.usesLog()) {
        progress.accept("log nodes, page servers");
        announce(storage.start(RoleSpec.LogMember.all(cluster)));
      }
      progress.accept("chunkservers");
      announce(storage.startStorage(cluster, plan.settings()));
    }
    if (plan.settings().switchDaemon() && launcher instanceof ProcessLauncher) {
      progress.accept("polarswitch");
      announce(storage.start(List.of(new RoleSpec.PolarSwitch())));
    }
    founding.awaitDatabase(standby);
    startNodes();
    beforeClients.ifPresent(work -> router.withPrivatePort(ports.primary(), work));
    ports.all().forEach(router::listen);
    serving = true;
    announce(proxy.start(plan.proxyPort().stream().mapToObj(RoleSpec.Proxy::new).toList()));
    endpoints.addAll(branchLauncher.startAll(branches, progress));
  }

  private void announce(List<Role> roles) {
    roles.forEach(role -> endpoints.add(role.describe()));
  }

  private void startNodes() {
    Handoff local = launcher.handoff();
    Optional<Handoff> relay =
        launcher.networks().relayTls().map(tls -> new RelayHandoff(local, this::relayAddress, tls));
    router = new ClientRouter(ports.host(), relay.orElse(local));
    endpoints.addAll(plan.prepareNodes(router, topology));
    topology.observe(this::follow);
    List<RoleSpec.Node> all = plan.nodes().stream().filter(node -> !isRemoving(node)).toList();
    startNodes(all.stream().limit(1).toList());
    startNodes(all.stream().skip(1).toList());
  }

  /** An operator can remove a node while its host is down. */
  private boolean isRemoving(RoleSpec.Node node) {
    return topology
        .view()
        .topology()
        .member(node.name())
        .filter(member -> member.phase() == Member.Phase.REMOVING)
        .isPresent();
  }

  private void startNodes(List<RoleSpec.Node> specs) {
    if (!specs.isEmpty()) {
      String names = specs.stream().map(RoleSpec::name).collect(Collectors.joining(", "));
      progress.accept(names);
      waits.retry(names, () -> announce(nodes.start(specs, this::nodeExited)));
    }
  }

  /** The node restarts when this returns. Until then its successor has the processors. */
  private void nodeExited(String name, long pid) {
    topology.reportExit(name, pid);
    topology.awaitSuccessor(name, SUCCESSOR_LIMIT);
  }

  private boolean isLocal(Member member) {
    return plan.owns(member.name());
  }

  private Optional<Address> relayAddress(String name) {
    return view.topology()
        .member(name)
        .filter(member -> !isLocal(member))
        .map(member -> new Address(member.replicationAddress().host(), cluster.relayPort()));
  }

  private void follow(TopologyView next) {
    Appointment now = next.topology().appointment();
    Appointment before = view == null ? now : view.topology().appointment();
    if (now.term() < before.term()) {
      return; // PolarCtrl has lost its database and is relearning the topology.
    }
    view = next;
    router.route(
        new TopologyRoutes(next, this::isLocal, ports.primary(), ports.readOnlyPrimary()),
        !now.equals(before));
    if (serving) {
      changes.execute(this::reconcile);
    }
  }

  private void reconcile() {
    for (Member member : view.topology().members().stream().filter(this::isLocal).toList()) {
      try {
        if (member.phase() == Member.Phase.REQUESTED && !nodes.contains(member.name())) {
          add(member.name());
        } else if (member.phase() == Member.Phase.REMOVING) {
          remove(member.name(), member.sqlAddress().port());
        }
      } catch (RuntimeException e) {
        LOG.error("cannot add or remove {}: {}", member.name(), e.getMessage(), e);
      }
    }
  }

  private void add(String name) {
    int port = 0;
    try {
      plan.rememberRemoval(false);
      port = plan.choosePort();
      router.listen(port);
      nodes.start(List.of(plan.node(name, port)), this::nodeExited);
    } finally {
      if (!nodes.contains(name)) {
        remove(name, port);
      }
    }
  }

  private void remove(String name, int port) {
    plan.rememberRemoval(true);
    plan.releasePort(router, port);
    nodes.stop(name);
    topology.execute(TopologyAction.FORGET, name, 0);
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(
        this::stopBranches,
        proxy,
        this::stopAccepting,
        this::stopFollowing,
        this::stopNodes,
        router,
        topology,
        storage,
        launcher,
        directory);
  }

  private void stopBranches() {
    branchLauncher.stop(Branch.list(plan.data()));
  }

  /** The clients that a stopping node disconnects should choose another host. */
  private void stopAccepting() {
    serving = false;
    if (view != null) {
      router.stopListening();
    }
  }

  private void stopFollowing() {
    if (topology != null) {
      topology.observe(_ -> {});
    }
    changes.shutdownNow();
    changes.close();
  }

  /** Stops the primary last, so that it hands its role only to a node of another host. */
  private void stopNodes() {
    Comparator<String> primaryLast =
        Comparator.comparing(name -> name.equals(view.topology().appointment().node()));
    for (String name : nodes.names().stream().sorted(primaryLast).toList()) {
      nodes.stop(name);
      view.topology().member(name).ifPresent(member -> topology.reportExit(name, member.pid()));
    }
  }
}
