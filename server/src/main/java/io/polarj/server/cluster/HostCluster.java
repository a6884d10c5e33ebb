package io.polarj.server.cluster;

import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.Networks;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The running roles of one host. Hosts may start in any order: each waits for what it needs. */
final class HostCluster implements Cluster {
  private final ArrayDeque<AutoCloseable> running = new ArrayDeque<>();
  private final List<String> endpoints = new ArrayList<>();

  private HostCluster() {}

  static HostCluster start(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Optional<StandbySetup> standby,
      Consumer<String> progress) {
    HostCluster host = new HostCluster();
    try {
      host.run(data, cluster, settings, ports, standby, progress);
      return host;
    } catch (RuntimeException e) {
      host.close();
      throw e;
    }
  }

  private void run(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Optional<StandbySetup> standby,
      Consumer<String> progress) {
    Host self = cluster.hosts().orElseThrow().self();
    RoleLauncher roles = new RoleLauncher(data, settings);
    running.push(roles);
    Optional<RoleProcess> polarCtrl = Optional.empty();
    if (self.runs(Host.Role.POLARCTRL)) {
      progress.accept("polarctrl");
      polarCtrl = Optional.of(roles.polarCtrl());
    }
    Networks networks = Networks.separate(cluster, settings);
    if (!new KnownDisks(data, cluster).newNodes().isEmpty()) {
      polarCtrl.ifPresent(RoleProcess::awaitReady);
      recogniseLostDisks(new KnownDisks(data, cluster), cluster, networks, progress);
    }
    List<String> storage = roles.startStorage(cluster, progress);
    polarCtrl.ifPresent(process -> endpoints.add(process.awaitReady()));
    endpoints.addAll(storage);

    TopologyConnection topology = new TopologyConnection(cluster, networks);
    running.push(topology);
    new Founding(data, cluster, settings, topology, progress).await(networks, standby);
    HostSupervisor supervisor = new HostSupervisor(cluster, settings, ports, topology, roles);
    running.push(supervisor);
    endpoints.addAll(supervisor.start(progress));
    if (self.runs(Host.Role.PROXY)) {
      ProxyRole.port(settings, ports.primary())
          .ifPresent(port -> {
            RoleProcess proxy = roles.proxy(port);
            running.push(proxy);
            endpoints.add(proxy.describe());
          });
    }
  }

  /** A host that has lost its data directory looks new. Only PolarCtrl knows that it is not. */
  private static void recogniseLostDisks(
      KnownDisks disks, ClusterIdentity cluster, Networks networks, Consumer<String> progress) {
    try (ThreadLoop loop = ThreadLoop.start("known-disks", IdleMode.BLOCK);
        Network network = networks.forNode(loop)) {
      BlockingPolarCtrl polarCtrl =
          new BlockingPolarCtrl(
              new PolarCtrlClient(
                  loop, network, cluster.polarCtrl(), new SecureRandom().nextLong() >>> 1));
      StartupWait.until(() -> markKnownNodes(disks, polarCtrl), progress);
    }
  }

  /** Returns what is still awaited, or an empty string. */
  private static String markKnownNodes(KnownDisks disks, BlockingPolarCtrl polarCtrl) {
    try {
      List<Integer> unrecorded = disks.newNodes();
      for (NodeStatus node : polarCtrl.status().nodes()) {
        if (node.chunks() > 0 && unrecorded.contains(node.node())) {
          disks.markKnown(node.node());
        }
      }
      return "";
    } catch (IOException e) {
      return "PolarCtrl, to learn whether this host's disks are new (" + e.getMessage() + ")";
    }
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    EmbeddedCluster.stop(running);
  }
}
