package io.polarj.server.branch;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.replication.standby.StandbyRoles;
import io.polarj.server.cluster.Branch;
import io.polarj.server.cluster.RoleContext;
import io.polarj.server.cluster.RoleSpec;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CopyMarker;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.role.VolumeAccess;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The main routine of a branch's process: a single database node on the clone. */
final class BranchProcess {
  private BranchProcess() {}

  /** Serves until the process is stopped or the cluster's process ends. */
  static void run(Branch branch, int port) throws IOException {
    ClusterIdentity parent = RemoteCtrl.running(branch.data());
    // Without storage, a clean shutdown would only wait for timeouts.
    CompletableFuture<Void> orphaned =
        DataDirectory.holder(branch.data())
            .orElseThrow(
                () -> new StartException("the cluster has stopped, or runs in another container"))
            .onExit()
            .thenRun(() -> Runtime.getRuntime().halt(1));
    DataDirectory directory = DataDirectory.open(branch.directory());
    Settings settings = Settings.read(branch.data());
    ClusterIdentity cluster = parent.onVolume(branch.volume());
    Networks networks = Networks.separate(cluster, settings);
    if (branch.port().isEmpty()) {
      try (VolumeAccess access =
          VolumeAccess.readWrite("branch-setup", cluster, networks, null, settings, () -> {})) {
        access.fillClone(settings);
        StandbyRoles.detachClone(access.fileSystem());
        CopyMarker.write(access.fileSystem());
      }
    }
    branch.recordPort(port);
    try (TopologyConnection topology = new TopologyConnection(cluster, networks)) {
      topology.execute(TopologyAction.RESET, "", topology.view().topology().appointment().term());
    }
    Role node =
        new RoleSpec.Node(new NodeSpec(0, port, port, true), 0, false)
            .start(RoleContext.alone(branch.directory(), cluster, settings, networks));
    Runnable stop =
        () -> {
          try (directory) {
            node.close();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
    directory.writeSqlAddress(new Address(settings.sqlHost(), port));
    orphaned.join();
  }
}
