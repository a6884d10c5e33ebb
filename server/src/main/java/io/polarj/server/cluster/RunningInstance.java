package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** This host's part of a further instance: its ports, and any nodes and proxy. Not thread-safe. */
@NullMarked
final class RunningInstance implements AutoCloseable {
  private final InstanceRecord started;
  private final InstanceDirectory directory;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final String host;
  private final Launcher launcher;
  private final TopologyConnection topology;
  private final DatabaseNodes nodes;
  private final RunningRoles proxy;

  /** Starts no role yet. The directory must hold the record. */
  RunningInstance(HostPlan pool, RoleHosting hosting, InstanceRecord record) {
    started = record;
    directory = new InstanceDirectory(pool.data(), record.name());
    cluster = pool.cluster().forInstance(record);
    settings = Settings.read(directory.path());
    host = cluster.hosts().self().name();
    launcher = hosting.launcher(directory.path(), cluster, settings, pool.stopLimit());
    proxy = new RunningRoles(launcher);
    topology = new TopologyConnection(cluster, launcher.networks());
    try {
      if (record.isLocal() || cluster.hosts().otherAddresses().isEmpty()) {
        // No other host can run its nodes, so the stored ones are from an earlier run.
        topology.execute(TopologyAction.RESET, "", topology.view().topology().appointment().term());
      }
      nodes =
          new DatabaseNodes(
              cluster, settings.get(ClientKeys.MYSQL_HOST), launcher, topology, pool::owns);
    } catch (RuntimeException e) {
      RunningRoles.closeInOrder(topology, launcher);
      throw e;
    }
    nodes.follow(record.spec().primaryPort(), 0, () -> {});
  }

  /** Whether the host has a part in it. A port that the operator chose may be taken elsewhere. */
  static boolean isWanted(InstanceRecord record, String host) {
    return record.state() == InstanceState.RUNNING
        && (record.spec().ownPort() == 0 || record.spec().hosts().contains(host));
  }

  /** Whether {@link #converge} can apply that record, or else the roles must restart. */
  boolean canFollow(InstanceRecord next) {
    return isWanted(next, host)
        && next.id() == started.id()
        && next.spec().firstPort() == started.spec().firstPort()
        && next.spec().ownPort() == started.spec().ownPort()
        && next.spec().settings().equals(started.spec().settings());
  }

  /** Starts what is missing, and stops what is left over. After a failure it can be repeated. */
  void converge(InstanceRecord record) {
    InstanceSpec spec = record.spec();
    nodes.router().listen(spec.primaryPort());
    if (spec.ownPort() == 0 || spec.replicas() > 0) {
      nodes.router().listen(spec.readPort());
    }
    List<String> wanted = cluster.hosts().nodesOf(spec, host);
    for (String name : wanted) {
      if (!nodes.running().contains(name)) {
        nodes.start(List.of(RoleSpec.Node.of(record, name)));
      }
    }
    directory.announce(Optional.of(new Address(settings.sqlHost(), spec.primaryPort())));
    if (wanted.isEmpty()) {
      proxy.close();
    } else if (settings.get(ClientKeys.PROXY) && proxy.names().isEmpty()) {
      proxy.start(List.of(new RoleSpec.Proxy(spec.proxyPort())));
    }
    nodes.running().stream().filter(name -> !wanted.contains(name)).forEach(nodes::remove);
    forgetNodesOfLostHosts(spec);
  }

  private void forgetNodesOfLostHosts(InstanceSpec spec) {
    List<String> all =
        spec.hosts().stream()
            .flatMap(each -> cluster.hosts().nodesOf(spec, each).stream())
            .toList();
    topology.view().topology().members().stream()
        .map(Member::name)
        .filter(name -> !all.contains(name))
        .forEach(topology::forgetIfDown);
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(
        () -> directory.announce(Optional.empty()), proxy, nodes, topology, launcher);
  }
}
