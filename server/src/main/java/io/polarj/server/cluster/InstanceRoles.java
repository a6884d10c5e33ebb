package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FileAccess;
import io.polarj.server.config.Settings;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.route.Handoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** This host's nodes, proxy and routes of a further instance that is awake. Not thread-safe. */
@NullMarked
final class InstanceRoles implements AutoCloseable {
  private static final Duration EXIT_REPORT_LIMIT = Duration.ofSeconds(1);

  private final ClusterIdentity cluster;
  private final Settings settings;
  private final InstanceHost host;
  private final ClientRouter router;
  private final Launcher launcher;
  private final TopologyConnection topology;
  private final DatabaseNodes nodes;
  private final RunningRoles proxy;

  /** Starts no role yet. The directory must hold the record. */
  InstanceRoles(InstanceHost host, Path directory, InstanceRecord record, ClientRouter router) {
    new FileAccess(host.pool().data(), host.pool().cluster(), host.pool().settings())
        .requireConfined(record);
    this.host = host;
    this.router = router;
    cluster = host.pool().cluster().forInstance(record);
    settings = Settings.read(directory);
    launcher = host.launcher(directory, cluster, settings);
    proxy = new RunningRoles(launcher);
    topology = new TopologyConnection(cluster, launcher.networks());
    try {
      if (record.isLocal() || cluster.hosts().otherAddresses().isEmpty()) {
        // No other host can run its nodes, so the stored ones are from an earlier run.
        topology.execute(TopologyAction.RESET, "", topology.view().topology().appointment().term());
      }
      nodes = new DatabaseNodes(cluster, router, launcher, topology, host.pool()::owns);
    } catch (RuntimeException e) {
      RunningRoles.closeInOrder(topology, launcher);
      throw e;
    }
    nodes.follow(record.spec().primaryPort(), 0, () -> {});
  }

  /** Starts what is missing, and stops what is left over. After a failure it can be repeated. */
  void converge(InstanceRecord record, Runnable onNodesStarted) {
    InstanceSpec spec = record.spec();
    List<String> wanted = cluster.hosts().nodesOf(spec, host.name());
    for (String name : wanted) {
      if (!nodes.running().contains(name)) {
        nodes.start(List.of(RoleSpec.Node.of(record, name)));
      }
    }
    onNodesStarted.run();
    if (wanted.isEmpty()) {
      proxy.close();
    } else if (settings.get(ClientKeys.PROXY) && proxy.names().isEmpty()) {
      proxy.start(List.of(new RoleSpec.Proxy(spec.proxyPort())));
      router.retryNow();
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

  /**
   * Once PolarCtrl knows that these nodes have ended, the next primary need not await their leases.
   */
  private void awaitExitReports() {
    var _ =
        topology.within(
            view -> view.states().keySet().stream().noneMatch(host.pool()::owns),
            EXIT_REPORT_LIMIT);
  }

  @Override
  public void close() {
    RunningRoles.closeInOrder(
        proxy,
        nodes,
        () -> router.attach(Handoff.NONE),
        this::awaitExitReports,
        topology,
        launcher);
  }
}
