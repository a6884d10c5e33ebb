package io.polarj.server.cluster;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.route.DescriptorHandoff;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Every role in a process of its own, with real sockets between them; this process keeps them
 * running.
 */
final class ProcessCluster implements Cluster {
  private final List<String> endpoints = new ArrayList<>();
  private final RoleLauncher roles;
  private final Settings settings;
  private NodeSupervisor nodes;
  private RoleProcess proxy;

  private ProcessCluster(Path data, Settings settings) {
    this.settings = settings;
    this.roles = new RoleLauncher(data, settings);
  }

  static ProcessCluster start(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    ProcessCluster processes = new ProcessCluster(data, settings);
    try {
      processes.run(cluster, ports, prepareVolume, progress);
      return processes;
    } catch (RuntimeException e) {
      processes.close();
      throw e;
    }
  }

  private void run(
      ClusterIdentity cluster,
      Ports ports,
      Consumer<Networks> prepareVolume,
      Consumer<String> progress) {
    progress.accept("polarctrl");
    endpoints.add(roles.polarCtrl().awaitReady());
    endpoints.addAll(roles.startStorage(cluster, progress));
    Networks networks = Networks.separate(cluster, settings);
    prepareVolume.accept(networks);
    nodes =
        new NodeSupervisor(
            cluster,
            networks,
            ports,
            new DescriptorHandoff(cluster.polarCtrl()),
            (spec, onExit) -> roles.node(spec, ports, onExit));
    endpoints.addAll(nodes.start(progress));
    ports
        .proxy(settings)
        .ifPresent(port -> {
          proxy = roles.proxy(port);
          endpoints.add(proxy.describe());
        });
  }

  @Override
  public List<String> endpoints() {
    return List.copyOf(endpoints);
  }

  @Override
  public void close() {
    if (proxy != null) {
      proxy.close();
    }
    if (nodes != null) {
      nodes.close();
    }
    roles.close();
  }
}
