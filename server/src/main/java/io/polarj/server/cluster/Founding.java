package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Holds a host's database nodes back until the cluster has a database. In a new cluster the founder
 * creates the volume and fills it from a backup or a source. The other hosts wait for the first
 * election, because a node that won it earlier would create an empty database.
 */
record Founding(HostPlan plan, Networks networks, TopologyConnection topology, StartupWait waits) {
  private static final String UNLESS_STORE_LOST =
      "; if the cluster is not new, see `polarj status`";

  /** Refuses a backup or a source that this host cannot load into the volume. */
  static void checkFounder(HostPlan plan, Optional<StandbySetup> standby) {
    Hosts hosts = plan.cluster().hosts();
    RestoredDatabase restored = new RestoredDatabase(plan.data());
    String founder = " the first database host of the topology, " + hosts.founder().name();
    boolean founds = hosts.self().equals(hosts.founder());
    if (standby.isPresent() && !founds) {
      throw new StartException("give --standby-of only to" + founder);
    }
    if (restored.pending()) {
      if (!founds) {
        throw new StartException("a backup must be restored on" + founder);
      }
      restored.requireFits(plan.settings().volumeBytes());
    }
  }

  /** A host that has lost its data directory looks new. Only PolarCtrl knows that it is not. */
  void recogniseLostDisks() {
    KnownDisks disks = new KnownDisks(plan.data(), plan.cluster());
    List<Integer> unrecorded = disks.newNodes();
    if (unrecorded.isEmpty()) {
      return;
    }
    waits.until(() -> {
      try {
        for (NodeStatus node : new BlockingPolarCtrl(topology.polarCtrl()).status().nodes()) {
          if (node.chunks() > 0 && unrecorded.contains(node.node())) {
            disks.markKnown(node.node());
          }
        }
        return "";
      } catch (IOException e) {
        return "the other hosts and PolarCtrl, to learn whether this host's disks are new ("
            + e.getMessage()
            + ")";
      }
    });
  }

  void awaitDatabase(Optional<StandbySetup> standby) {
    ClusterIdentity cluster = plan.cluster();
    Host founder = cluster.hosts().founder();
    waits.until(() ->
        topology.latest().isPresent()
            ? ""
            : "PolarCtrl at " + cluster.polarCtrlInstances() + "; see log/polarctrl.log there");
    if (!cluster.hosts().self().equals(founder)) {
      waits.until(() ->
          founded() || recovered()
              ? ""
              : "host " + founder.name() + " to create the database" + UNLESS_STORE_LOST);
      return;
    }
    RestoredDatabase restored = new RestoredDatabase(plan.data());
    if (!founded()) {
      createVolume();
    } else {
      plan.checkReload(restored, standby);
    }
    if (restored.pending()) {
      load(restored);
    }
    Address sqlAddress = new Address(plan.settings().sqlHost(), plan.ports().primary());
    standby.ifPresent(setup -> setup.prepare(cluster, plan.settings(), networks, sqlAddress));
  }

  private boolean founded() {
    return topology.view().topology().appointment().term() > 0;
  }

  /** A rebuilt store knows no election, and the founder may be among the lost hosts. */
  private boolean recovered() {
    try {
      return new BlockingPolarCtrl(topology.polarCtrl())
          .findVolume(ClusterIdentity.VOLUME)
          .writer()
          .equals(VolumeInfo.UNKNOWN_WRITER);
    } catch (IOException _) {
      return false; // The volume does not exist yet, or PolarCtrl is changing.
    }
  }

  private void createVolume() {
    waits.until(this::missingStorage);
    waits.progress().accept("volume");
    waits.retry(
        "the volume",
        () ->
            waits.until(() ->
                VolumeAccess.findOrCreate(topology.polarCtrl(), plan.cluster(), plan.settings())
                            .sizeBytes()
                        > 0
                    ? ""
                    : "the chunks of the volume"));
  }

  /**
   * The first placement should see every disk and rack. A ChunkServer is ready before PolarCtrl has
   * its first heartbeat.
   */
  private String missingStorage() {
    StatusReply status;
    try {
      status = new BlockingPolarCtrl(topology.polarCtrl()).status();
    } catch (IOException e) {
      return e.getMessage();
    }
    List<Integer> ready =
        status.nodes().stream()
            .filter(node -> node.live() && !plan.awaits(node.disk()))
            .map(NodeStatus::node)
            .toList();
    List<String> missing =
        plan.cluster().hosts().running(Host.Role.STORAGE).stream()
            .filter(host -> !ready.containsAll(host.disks().keySet()))
            .map(Host::name)
            .toList();
    boolean created =
        status.volumes().stream().anyMatch(volume -> volume.name().equals(ClusterIdentity.VOLUME));
    return created || missing.isEmpty()
        ? ""
        : "the disks of " + String.join(", ", missing) + UNLESS_STORE_LOST;
  }

  private void load(RestoredDatabase restored) {
    Settings settings = plan.settings();
    try (VolumeAccess access =
        VolumeAccess.readWrite("restore", plan.cluster(), networks, null, settings, () -> {})) {
      restored.importInto(access.storage(settings), settings, waits.progress());
    }
  }
}
