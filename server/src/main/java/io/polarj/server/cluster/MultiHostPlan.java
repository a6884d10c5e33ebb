package io.polarj.server.cluster;

import io.polarj.proxy.LinkSockets;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.Host;
import io.polarj.server.config.NodeRemoval;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.standby.StandbySetup;
import io.polarj.storage.protocol.DiskState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs one of several hosts, which start and stop in any order and use the same ports. */
@NullMarked
record MultiHostPlan(Path data, ClusterIdentity cluster, Settings settings, Ports ports)
    implements HostPlan {
  @Override
  public HostPlan withSettings(Settings other) {
    return new MultiHostPlan(data, cluster, other, ports);
  }

  @Override
  public int hostsOnMachine() {
    return Math.max(
        1,
        (int)
            Stream.of(Host.Role.values())
                .flatMap(role -> cluster.hosts().running(role).stream())
                .distinct()
                .filter(Host::isOnThisMachine)
                .count());
  }

  @Override
  public boolean owns(String node) {
    return cluster.hosts().self().node().equals(node);
  }

  @Override
  public List<RoleSpec.Node> nodes() {
    String name = cluster.hosts().self().node();
    return runs(Host.Role.DATABASE) && !new NodeRemoval(data).isRecorded()
        ? List.of(node(name, choosePort()))
        : List.of();
  }

  /** The node may be a replica. */
  @Override
  public int replicaPools() {
    return nodes().size();
  }

  @Override
  public OptionalInt proxyPort() {
    return runs(Host.Role.PROXY)
        ? ports.proxy(settings, /* movable= */ false)
        : OptionalInt.empty();
  }

  /** Other hosts may start much later, and need this host's storage even without its node. */
  @Override
  public Optional<Duration> startLimit() {
    return Optional.empty();
  }

  /** A node cannot flush once most storage hosts have stopped. */
  @Override
  public Optional<Duration> stopLimit() {
    return Optional.of(RoleProcess.STOP_STALL_LIMIT);
  }

  @Override
  public boolean awaits(DiskState disk) {
    return disk != DiskState.HEALTHY;
  }

  /** The nodes of other hosts may be using the volume. */
  @Override
  public void checkReload(RestoredDatabase restored, Optional<StandbySetup> standby) {
    if (restored.pending()) {
      throw new ConfigurationException(
          "this cluster already has a database; a restored one needs a new cluster.id, empty disks"
              + " and an empty ctrl.database");
    }
    if (standby.isPresent()) {
      throw new ConfigurationException(
          "--standby-of applies only to the first start of a multi-host cluster, which then keeps"
              + " its role; omit it, and see `polarj standby --help`");
    }
  }

  /** Other hosts can serve this host's clients already. */
  @Override
  public List<String> prepareNodes(ClientRouter router, TopologyConnection topology) {
    ports.all().forEach(router::listen);
    return List.of(
        "%-20s jdbc:mysql://%s:%d/   (wherever it runs)"
            .formatted("primary", settings.sqlHost(), ports.primary()));
  }

  @Override
  public void rememberRemoval(boolean removed) {
    new NodeRemoval(data).set(removed);
  }

  @Override
  public int choosePort() {
    return ports.replica(1);
  }

  /** The port stays open, and leads to the replica of another host. */
  @Override
  public void releasePort(ClientRouter router, int port) {}

  @Override
  public void checkMachine(boolean created) {
    for (int node : cluster.localChunkServers()) {
      Path disk = cluster.diskDirectory(data, node);
      if (!Files.isDirectory(disk)) {
        throw new StartException(
            "the disk directory " + disk + " does not exist; mount or create it");
      }
    }
    String remedy = "check this host's address, bind and port in the topology";
    checkPorts(remedy, remedy);
    if (runs(Host.Role.DATABASE)) {
      Ports.checkFree(cluster.bindHost(), cluster.relayPort(), remedy);
      Ports.checkFree(cluster.bindHost(), LinkSockets.port(cluster.announcer()), remedy);
    }
    new SupersededStore(data, cluster, settings).check();
  }
}
