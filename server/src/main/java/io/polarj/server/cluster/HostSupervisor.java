package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeSpec;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.DescriptorHandoff;
import io.polarj.server.route.RelayHandoff;
import io.polarj.server.route.TopologyRoutes;
import io.polarj.server.security.ClusterSecurity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the database node of one host, if it has that role, and owns the host's client ports. It
 * follows PolarCtrl's topology: clients are handed to the local node or relayed to another host.
 */
final class HostSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HostSupervisor.class);
  private static final Duration RELAUNCH_PAUSE = Duration.ofSeconds(5);
  private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(15);

  private final ClusterIdentity cluster;
  private final Settings settings;
  private final Ports ports;
  private final TopologyConnection topology;
  private final RoleLauncher roles;
  private final Host host;
  private final ClientRouter router;
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("host-supervisor").factory());
  private volatile TopologyView view;
  private volatile RoleProcess node;
  private volatile boolean started;

  HostSupervisor(
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      TopologyConnection topology,
      RoleLauncher roles) {
    this.cluster = cluster;
    this.settings = settings;
    this.ports = ports;
    this.topology = topology;
    this.roles = roles;
    host = cluster.hosts().orElseThrow().self();
    view = topology.view();
    router =
        new ClientRouter(
            ports.host(),
            new RelayHandoff(
                new DescriptorHandoff(cluster.polarCtrl()),
                this::relayAddress,
                ClusterSecurity.tls(settings).orElseThrow()));
  }

  /** Opens the ports first, because other hosts can serve their clients. */
  List<String> start(Consumer<String> progress) {
    follow(view);
    topology.observe(this::follow);
    clientPorts().forEach(router::listen);
    if (host.runs(Host.Role.DATABASE)) {
      progress.accept(host.node());
      StartupWait.until(this::tryLaunch, progress);
    }
    started = true;
    return List.of(
        endpoint("primary", ports.primary(), "(wherever it runs)"),
        endpoint("replica", ports.replica(1), "(read-only)"));
  }

  private String endpoint(String name, int port, String note) {
    return "%-20s jdbc:mysql://%s:%d/   %s".formatted(name, settings.sqlHost(), port, note);
  }

  /** A node that cannot start must not end the host, whose storage the other nodes need. */
  private String tryLaunch() {
    try {
      launch();
      return "";
    } catch (StartException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      LOG.error("{}; it is started again", e.getMessage());
      LockSupport.parkNanos(RELAUNCH_PAUSE.toNanos());
      return host.node();
    }
  }

  private void launch() {
    node =
        roles.node(
            NodeSpec.ofHost(host, ports.primary()),
            ports,
            pid -> topology.reportExit(host.node(), pid));
  }

  private boolean isLocal(Member member) {
    return member.name().equals(host.node());
  }

  private Optional<Address> relayAddress(String name) {
    return view.topology()
        .member(name)
        .filter(member -> !isLocal(member))
        .map(member -> new Address(member.replicationAddress().host(), cluster.relayPort()));
  }

  private void follow(TopologyView next) {
    Appointment before = view.topology().appointment();
    Appointment now = next.topology().appointment();
    if (now.term() < before.term()) {
      return; // PolarCtrl has lost its database and is relearning the topology.
    }
    view = next;
    router.route(
        new TopologyRoutes(next, this::isLocal, ports.primary(), ports.readOnlyPrimary()),
        !now.equals(before));
    if (started) {
      changes.execute(this::applyMembershipChange);
    }
  }

  private void applyMembershipChange() {
    try {
      Member.Phase phase = view.topology().member(host.node()).map(Member::phase).orElse(null);
      if (phase == Member.Phase.REMOVING) {
        stopNode();
        topology.execute(TopologyAction.FORGET, host.node(), 0);
      } else if (phase == Member.Phase.REQUESTED && node == null) {
        add();
      }
    } catch (RuntimeException e) {
      LOG.error("cannot add or remove {}: {}", host.node(), e.getMessage(), e);
    }
  }

  private void add() {
    try {
      launch();
    } finally {
      if (node == null) {
        topology.execute(TopologyAction.FORGET, host.node(), 0);
      }
    }
  }

  private void stopNode() {
    RoleProcess process = node;
    node = null;
    if (process != null) {
      process.close();
    }
  }

  /** Hands the primary's role to another host first, so that a restart is not a failover. */
  @Override
  public void close() {
    started = false;
    // The clients that the handover disconnects should reconnect to another host.
    clientPorts().forEach(router::stopListening);
    handOver();
    topology.observe(_ -> {});
    changes.shutdownNow();
    changes.close();
    try (router) {
      Optional<Member> member = view.topology().member(host.node()).filter(_ -> node != null);
      stopNode();
      member.ifPresent(stopped -> topology.reportExit(stopped.name(), stopped.pid()));
    }
  }

  private IntStream clientPorts() {
    return IntStream.rangeClosed(ports.primary(), ports.readOnlyPrimary());
  }

  private void handOver() {
    if (node != null
        && view.servingPrimary().filter(this::isLocal).isPresent()
        && view.states().containsValue(MemberState.REPLICA)) {
      try {
        topology.switchOver("", HANDOVER_LIMIT.plus(settings.get(Keys.DRAIN_TIMEOUT)));
      } catch (StartException e) {
        LOG.warn("stopping without a switchover: {}", e.getMessage());
      }
    }
  }
}
