package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.role.Role;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.Destination;
import io.polarj.server.route.Handoff;
import io.polarj.server.route.RelayHandoff;
import io.polarj.server.route.TopologyRoutes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * One instance's nodes on this host, and the routes of its client ports. Each instance has a router
 * and a handoff of its own, so its failovers disconnect only its own clients. Thread-safe.
 */
@NullMarked
final class DatabaseNodes implements AutoCloseable {
  private static final Duration SUCCESSOR_LIMIT = Duration.ofSeconds(10);

  private final ClusterIdentity cluster;
  private final TopologyConnection topology;
  private final Predicate<Member> local;
  private final RunningRoles nodes;
  private final ClientRouter router;
  private volatile Topology current;

  /** {@code owns} tells whether a node of that name would run on this host. */
  DatabaseNodes(
      ClusterIdentity cluster,
      ClientRouter router,
      Launcher launcher,
      TopologyConnection topology,
      Predicate<String> owns) {
    this.cluster = cluster;
    this.topology = topology;
    local = member -> owns.test(member.name());
    current = Topology.empty(cluster.instance().election());
    nodes = new RunningRoles(launcher);
    Handoff direct = launcher.handoff();
    Optional<Handoff> relay =
        launcher
            .networks()
            .relayTls()
            .map(tls -> new RelayHandoff(direct, this::relayAddress, tls));
    this.router = router;
    router.attach(relay.orElse(direct));
  }

  /** Routes by PolarCtrl's views from now on. {@code onView} must not block. */
  void follow(int primaryPort, int readOnlyPort, Runnable onView) {
    topology.observe(next -> {
      Appointment now = next.topology().appointment();
      Appointment before = current.appointment();
      if (now.term() < before.term()) {
        return; // PolarCtrl has lost its database and is relearning the topology.
      }
      current = next.topology();
      TopologyRoutes routes = new TopologyRoutes(next, local, primaryPort, readOnlyPort);
      router.route(
          port -> isProxyPort(port) ? List.of(Destination.PROXY) : routes.apply(port),
          !now.equals(before));
      onView.run();
    });
  }

  private boolean isProxyPort(int port) {
    return cluster.instance().record().filter(it -> it.spec().proxyPort() == port).isPresent();
  }

  private Optional<Address> relayAddress(String name) {
    return current
        .member(name)
        .filter(local.negate())
        .map(member -> new Address(member.replicationAddress().host(), cluster.relayPort()));
  }

  List<Member> localMembers() {
    return current.members().stream().filter(local).toList();
  }

  List<String> running() {
    return nodes.names();
  }

  List<Role> start(List<RoleSpec.Node> specs) {
    return nodes.start(specs, this::nodeExited);
  }

  /** The node restarts when this returns. Until then its successor has the processors. */
  private void nodeExited(String name, long pid) {
    topology.reportExit(name, pid);
    topology.awaitSuccessor(name, SUCCESSOR_LIMIT);
  }

  /** Stops the node permanently. */
  void remove(String name) {
    nodes.stop(name);
    topology.execute(TopologyAction.FORGET, name, 0);
  }

  void stopRouting() {
    topology.observe(_ -> {});
  }

  /** Stops the primary last, so that it hands its role only to a node of another host. */
  @Override
  public void close() {

    stopRouting();
    Comparator<String> primaryLast =
        Comparator.comparing(name -> name.equals(current.appointment().node()));
    for (String name : nodes.names().stream().sorted(primaryLast).toList()) {
      nodes.stop(name);
      current.member(name).ifPresent(member -> topology.reportExit(name, member.pid()));
    }
  }
}
