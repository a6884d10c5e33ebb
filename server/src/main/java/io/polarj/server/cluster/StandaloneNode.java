package io.polarj.server.cluster;

import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.node.NodeRole;
import io.polarj.server.node.NodeSpec;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import java.nio.file.Path;

/** Starts a database node without a supervisor, on the ports that its command line names. */
public final class StandaloneNode {
  private StandaloneNode() {}

  /** Returns once the node serves. */
  public static Role start(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      NodeSpec spec,
      int readOnlyPort) {
    try (TopologyConnection topology = new TopologyConnection(cluster, networks)) {
      // A node would otherwise inherit the client address of an earlier run, and a primary would
      // wait
      // for the failover timeout of a predecessor that was shut down.
      forgetIfDown(topology, spec.name());
      if (spec.promotable()) {
        forgetIfDown(topology, topology.view().topology().appointment().node());
      }
    }
    return new NodeRole(dataDirectory, cluster, settings, networks, null, spec, readOnlyPort)
        .startStandalone();
  }

  private static void forgetIfDown(TopologyConnection topology, String name) {
    TopologyView view = topology.view();
    if (view.topology().member(name).isPresent() && !view.states().containsKey(name)) {
      topology.execute(TopologyAction.FORGET, name, 0);
    }
  }
}
