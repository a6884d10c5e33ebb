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
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.role.VolumeAccess;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** A running branch: a single database node on the clone. It holds the branch's directory. */
@NullMarked
public final class BranchNode implements AutoCloseable {
  private final DataDirectory directory;
  private final Address address;
  private final Role node;

  public BranchNode(Branch branch, int port) throws IOException {
    ClusterIdentity cluster = RemoteCtrl.running(branch.data()).onVolume(branch.volume());
    Settings settings = Settings.read(branch.data());
    address = new Address(settings.sqlHost(), port);
    directory = DataDirectory.open(branch.directory());
    try {
      node = start(branch, port, cluster, settings);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  private static Role start(Branch branch, int port, ClusterIdentity cluster, Settings settings)
      throws IOException {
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
    return new RoleSpec.Node(new NodeSpec(0, port, port, true), 0, false)
        .start(RoleContext.alone(branch.directory(), cluster, settings, networks));
  }

  /** Writes the SQL address into the directory, which tells the launcher that the node serves. */
  public Address announce() {
    directory.writeSqlAddress(address);
    return address;
  }

  @Override
  public void close() {
    try (directory) {
      node.close();
    }
  }
}
