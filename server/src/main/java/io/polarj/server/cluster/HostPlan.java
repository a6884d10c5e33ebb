package io.polarj.server.cluster;

import io.polarj.proxy.LinkSockets;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Keys;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.node.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The roles that a topology gives this host, and the ports that they need. */
record HostPlan(Path data, ClusterIdentity cluster, Settings settings, Ports ports) {
  boolean runs(Host.Role role) {
    return cluster.hosts().self().runs(role);
  }

  /** Whether the database node of that name is this host's to run. */
  boolean owns(String node) {
    return !cluster.multiHost() || cluster.hosts().self().node().equals(node);
  }

  /**
   * The nodes that start with the host. In a cluster of one host, the first becomes the primary.
   */
  List<RoleSpec.Node> nodes() {
    if (cluster.multiHost()) {
      Host self = cluster.hosts().self();
      return runs(Host.Role.DATABASE) ? List.of(node(self.node(), ports.replica(1))) : List.of();
    }
    return IntStream.rangeClosed(0, ports.readers())
        .mapToObj(number -> node(NodeSpec.name(number), ports.replica(number)))
        .toList();
  }

  RoleSpec.Node node(String name, int port) {
    NodeSpec spec = new NodeSpec(name, NodeSpec.numberOf(name), port, ports.primary(), true);
    return new RoleSpec.Node(spec, ports.readOnlyPrimary(), true);
  }

  /** Fails if the proxy's port is taken, unless a single host can choose another. */
  Optional<RoleSpec.Proxy> proxy() {
    return runs(Host.Role.PROXY)
        ? ports.proxy(settings, !cluster.multiHost()).stream()
            .mapToObj(RoleSpec.Proxy::new)
            .findFirst()
        : Optional.empty();
  }

  /** Fails before anything is started if a port is taken. The arguments name the remedies. */
  void checkPorts(String clientRemedy, String internalRemedy) {
    ports.all().forEach(port -> Ports.checkFree(ports.host(), port, clientRemedy));
    var _ = proxy();
    List<Integer> internal = new ArrayList<>();
    if (runs(Host.Role.POLARCTRL)) {
      internal.add(cluster.localPolarCtrl().port());
      if (cluster.polarCtrlInstances().size() > 1) {
        internal.add(cluster.ctrlStorePort());
      }
      if (settings.adminApi()) {
        Ports.checkFree(settings.get(Keys.CTRL_HTTP_HOST), cluster.adminPort(), internalRemedy);
      }
    }
    cluster.localChunkServers().forEach(node -> internal.add(cluster.chunkServer(node).port()));
    LogMemberSpec.local(cluster).forEach(member -> internal.add(member.address(cluster).port()));
    if (runs(Host.Role.DATABASE)) {
      internal.add(cluster.announcer().port());
      if (cluster.multiHost()) {
        internal.addAll(List.of(cluster.relayPort(), LinkSockets.port(cluster.announcer())));
      }
    }
    internal.forEach(port -> Ports.checkFree(cluster.bindHost(), port, internalRemedy));
  }
}
