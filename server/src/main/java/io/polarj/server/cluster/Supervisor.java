package io.polarj.server.cluster;

import io.polarj.polarctrl.topology.Member;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Host;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.Handoff;
import io.polarj.server.standby.StandbySetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the roles of a {@link HostPlan} through a {@link Launcher}, and owns the host's client
 * ports. It starts the roles in order of need and stops them in reverse, also after a failed start.
 * Hosts may start in any order.
 *
 * <p>It then follows PolarCtrl's view: it routes clients to the current primary and replicas, and
 * starts or stops those of its nodes that operators add or remove, on one thread of its own. An
 * {@link InstanceSupervisor} runs the further instances.
 */
final class Supervisor implements Cluster {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  /** A starting node uses a whole processor. With much less, its first requests would time out. */
  private static final int CONCURRENT_STARTS =
      Math.max(2, Runtime.getRuntime().availableProcessors());

  private final HostPlan plan;
  private final ClusterIdentity cluster;
  private final Ports ports;
  private final Launcher launcher;
  private final RoleHosting instanceHosting;
  private final DataDirectory directory;
  private final Consumer<String> progress;
  private final StartupWait waits;
  private final RunningRoles storage;
  private final RunningRoles proxy;
  private final List<String> endpoints = new ArrayList<>();
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("supervisor").factory());
  private TopologyConnection topology;
  private ClientRouter router;
  private DatabaseNodes nodes;
  private InstanceSupervisor instances;
  private volatile boolean serving;

  /** Takes over the launcher and the directory's lock. */
  Supervisor(
      HostPlan plan,
      Launcher launcher,
      RoleHosting instanceHosting,
      DataDirectory directory,
      Consumer<String> progress) {
    this.plan = plan;
    this.launcher = launcher;
    this.instanceHosting = instanceHosting;
    this.directory = directory;
    this.progress = progress;
    cluster = plan.cluster();
    ports = plan.ports();
    waits = new StartupWait(plan.startLimit(), progress);
    storage = new RunningRoles(launcher);
    proxy = new RunningRoles(launcher);
  }

  void start(Optional<StandbySetup> standby, Optional<IntConsumer> beforeClients) {
    // A crash leaves the addresses behind, and the instances start last.
    InstanceDirectory.list(plan.data()).forEach(it -> it.announce(Optional.empty()));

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
    instances = new InstanceSupervisor(plan, instanceHosting, topology.polarCtrl());
    endpoints.addAll(instances.start(progress));
  }

  private void announce(List<Role> roles) {
    roles.forEach(role -> endpoints.add(role.describe()));
  }

  private void startNodes() {
    router = new ClientRouter(ports.host(), Handoff.NONE);
    nodes = new DatabaseNodes(cluster, router, launcher, topology, plan::owns);
    endpoints.addAll(plan.prepareNodes(router, topology));
    nodes.follow(ports.primary(), ports.readOnlyPrimary(), this::viewChanged);
    List<RoleSpec.Node> all = plan.nodes().stream().filter(node -> !isRemoving(node)).toList();
    startNodes(all.stream().limit(1).toList());
    all.stream().skip(1).gather(Gatherers.windowFixed(CONCURRENT_STARTS)).forEach(this::startNodes);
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
      waits.retry(names, () -> announce(nodes.start(specs)));
    }
  }

  private void viewChanged() {
    if (serving) {
      changes.execute(this::reconcile);
    }
  }

  private void reconcile() {
    for (Member member : nodes.localMembers()) {
      try {
        if (member.phase() == Member.Phase.REQUESTED && !nodes.running().contains(member.name())) {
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
      nodes.start(List.of(plan.node(name, port)));
    } finally {
      if (!nodes.running().contains(name)) {
        remove(name, port);
      }
    }
  }

  private void remove(String name, int port) {
    plan.rememberRemoval(true);
    plan.releasePort(router, port);
    nodes.remove(name);
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(
        instances,
        proxy,
        this::stopFollowing,
        nodes,
        router,
        topology,
        storage,
        launcher,
        directory);
  }

  private void stopFollowing() {
    serving = false;
    if (nodes != null) {
      // The clients that a stopping node disconnects should choose another host.
      router.stopListening();
      nodes.stopRouting();
    }
    changes.shutdownNow();
    changes.close();
  }
}
