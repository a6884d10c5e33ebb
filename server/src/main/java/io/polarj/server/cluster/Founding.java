package io.polarj.server.cluster;

import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.standby.StandbySetup;
import io.polarj.storage.protocol.DiskState;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds a host's database node back until the cluster has a database. In a new cluster the founder
 * creates the volume and fills it from a backup or a source. The other hosts wait for the first
 * election, because a node that won it earlier would create an empty database.
 */
final class Founding {
  private final Path data;
  private final ClusterIdentity cluster;
  private final Hosts hosts;
  private final Settings settings;
  private final TopologyConnection topology;
  private final Consumer<String> progress;

  Founding(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      TopologyConnection topology,
      Consumer<String> progress) {
    this.data = data;
    this.cluster = cluster;
    this.hosts = cluster.hosts().orElseThrow();
    this.settings = settings;
    this.topology = topology;
    this.progress = progress;
  }

  void await(Networks networks, Optional<StandbySetup> standby) {
    waitFor(() ->
        topology.latest().isPresent()
            ? ""
            : "PolarCtrl at " + cluster.polarCtrlInstances() + "; see log/polarctrl.log there");
    if (founded()) {
      refuseNewDatabase(standby);
    } else if (hosts.self().equals(hosts.founder())) {
      found(networks, standby);
    } else if (standby.isPresent()) {
      throw new StartException(
          "give --standby-of only to the first database host of the topology, "
              + hosts.founder().name());
    } else {
      waitFor(() -> founded() ? "" : "host " + hosts.founder().name() + " to create the database");
    }
  }

  private boolean founded() {
    return topology.view().topology().appointment().term() > 0;
  }

  private void refuseNewDatabase(Optional<StandbySetup> standby) {
    if (new RestoredDatabase(data).pending()) {
      throw new StartException(
          "this cluster already has a database; a restored one needs a new cluster.id, empty disks"
              + " and an empty ctrl.database");
    }
    if (standby.isPresent()) {
      throw new StartException(
          "--standby-of applies only to the first start of a multi-host cluster, which then keeps"
              + " its role; omit it, and see `polarj standby --help`");
    }
  }

  private void found(Networks networks, Optional<StandbySetup> standby) {
    standby.ifPresent(setup -> setup.checkSource(settings));
    try (ThreadLoop loop = ThreadLoop.start("founder", IdleMode.BLOCK);
        Network network = networks.forNode(loop)) {
      PolarCtrlClient client =
          new PolarCtrlClient(
              loop, network, cluster.polarCtrl(), new SecureRandom().nextLong() >>> 1);
      waitFor(() -> missingStorage(new BlockingPolarCtrl(client)));
      progress.accept("volume");
      waitFor(() -> missingVolume(client));
    }
    if (new RestoredDatabase(data).pending()) {
      ClusterStart.importRestored(data, cluster, settings, networks, progress);
    }
    Address sqlAddress = new Address(settings.sqlHost(), cluster.primaryPort());
    standby.ifPresent(setup -> setup.prepare(cluster, settings, networks, sqlAddress));
  }

  /** The first placement should see every disk and rack. */
  private String missingStorage(BlockingPolarCtrl polarCtrl) {
    StatusReply status;
    try {
      status = polarCtrl.status();
    } catch (IOException e) {
      return e.getMessage();
    }
    List<Integer> ready =
        status.nodes().stream()
            .filter(node -> node.live() && node.disk() == DiskState.HEALTHY)
            .map(NodeStatus::node)
            .toList();
    List<String> missing =
        hosts.all().stream()
            .filter(host -> !ready.containsAll(host.disks().keySet()))
            .map(Host::name)
            .toList();
    boolean created =
        status.volumes().stream().anyMatch(volume -> volume.name().equals(cluster.volume()));
    return created || missing.isEmpty() ? "" : "the disks of " + String.join(", ", missing);
  }

  private String missingVolume(PolarCtrlClient client) {
    try {
      return VolumeAccess.findOrCreate(
                      client, cluster, true, settings.volumeBytes(), settings.chunkBytes())
                  .sizeBytes()
              > 0
          ? ""
          : "the chunks of the volume";
    } catch (StartException e) {
      return "the volume (" + e.getMessage() + ")";
    }
  }

  private void waitFor(Supplier<String> missing) {
    StartupWait.until(missing, progress);
  }
}
