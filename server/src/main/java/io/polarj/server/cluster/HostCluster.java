package io.polarj.server.cluster;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Settings;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.Networks;
import io.polarj.server.standby.StandbySetup;
import java.nio.file.Path;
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
    List<String> storage = roles.startStorage(cluster, progress);
    polarCtrl.ifPresent(process -> endpoints.add(process.awaitReady()));
    endpoints.addAll(storage);

    Networks networks = Networks.separate(cluster, settings);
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

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    EmbeddedCluster.stop(running);
  }
}
