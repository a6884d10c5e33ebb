package io.polarj.server.cluster;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.route.ClientAcceptor;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a process that the roles in it share.
 *
 * @param loop the loop of the storage roles and nodes, or null if each has its own
 * @param router the nodes to which this process hands clients; empty in the process of one role
 */
public record RoleContext(
    Path data,
    ClusterIdentity cluster,
    Settings settings,
    Networks networks,
    ThreadLoop loop,
    Optional<Map<String, ClientAcceptor>> router) {

  /** For a process that runs one role. */
  public static RoleContext alone(
      Path data, ClusterIdentity cluster, Settings settings, Networks networks) {
    return new RoleContext(data, cluster, settings, networks, null, Optional.empty());
  }

  boolean ownProcess() {
    return router.isEmpty();
  }
}
