package io.polarj.server.cluster;

import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.role.CtrlStoreChoice;
import io.polarj.server.route.ClientRouter;
import io.polarj.server.standby.StandbySetup;
import io.polarj.storage.protocol.DiskState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * The roles and ports that a topology gives this host, and every step in which the start and the
 * supervision of one host differ from those of several.
 */
@NullMarked
sealed interface HostPlan permits OneHostPlan, MultiHostPlan {
  Path data();

  ClusterIdentity cluster();

  Settings settings();

  Ports ports();

  HostPlan withSettings(Settings other);

  /** The hosts of the topology that this machine runs, including this one. */
  int hostsOnMachine();

  default boolean runs(Host.Role role) {
    return cluster().hosts().self().runs(role);
  }

  /** Whether the database node of that name is this host's to run. */
  boolean owns(String node);

  /** The nodes that start with the host, in the order of their start. */
  List<RoleSpec.Node> nodes();

  default RoleSpec.Node node(String name, int port) {
    NodeSpec spec = new NodeSpec(name, NodeSpec.numberOf(name), port, ports().primary(), true);
    return new RoleSpec.Node(spec, ports().readOnlyPrimary(), true);
  }

  /** The number of those nodes that fill a replica's buffer pool. */
  int replicaPools();

  /** Empty if the host runs no proxy. Fails if no port is available. */
  OptionalInt proxyPort();

  /** The limit of each {@link StartupWait}. */
  Optional<Duration> startLimit();

  /** How long a node in this process may stall in its shutdown before it is abandoned. */
  Optional<Duration> stopLimit();

  /** Whether the creation of the volume waits for a disk in this state. */
  boolean awaits(DiskState disk);

  /** Checks that a backup or a source may be loaded although a primary has been elected before. */
  void checkReload(RestoredDatabase restored, Optional<StandbySetup> standby);

  /** Runs before the first node starts. Returns the endpoints that already serve. */
  List<String> prepareNodes(ClientRouter router, TopologyConnection topology);

  /** Called before a node of this host stops on an operator's command, or starts on one. */
  void rememberRemoval(boolean removed);

  /** The client port for a node that an operator adds. */
  int choosePort();

  /** Called with the client port of a removed node. */
  void releasePort(ClientRouter router, int port);

  /** Checks what may change without a change of the configuration: ports, mounts and free space. */
  void checkMachine(boolean created);

  /** Fails before anything is started if a port is taken. The arguments name the remedies. */
  default void checkPorts(String clientRemedy, String internalRemedy) {
    ClusterIdentity cluster = cluster();
    ports().all().forEach(port -> Ports.checkFree(ports().host(), port, clientRemedy));
    var _ = proxyPort();
    List<Integer> internal = new ArrayList<>();
    if (runs(Host.Role.POLARCTRL)) {
      internal.add(cluster.localPolarCtrl().port());
      if (!new CtrlStoreChoice(data(), cluster, settings()).single()) {
        internal.add(cluster.ctrlStorePort());
      }
      if (settings().adminApi()) {
        Ports.checkFree(
            settings().get(CtrlKeys.CTRL_HTTP_HOST), cluster.adminPort(), internalRemedy);
      }
    }
    cluster.localChunkServers().forEach(node -> internal.add(cluster.chunkServer(node).port()));
    LogMemberSpec.local(cluster).forEach(member -> internal.add(member.address(cluster).port()));
    if (runs(Host.Role.DATABASE)) {
      internal.add(cluster.announcer().port());
    }
    internal.forEach(port -> Ports.checkFree(cluster.bindHost(), port, internalRemedy));
  }
}
