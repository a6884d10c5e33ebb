package io.polarj.server.node;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.replication.ReplicationSettings;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * What all parts of a database node share.
 *
 * @param loop runs the node's PolarSwitch, replication and election
 * @param jobCommand turns the arguments of {@code polarj} into a background job's command line
 */
public record NodeEnvironment(
    Path dataDirectory,
    ClusterIdentity cluster,
    Settings settings,
    Networks networks,
    ThreadLoop loop,
    NodeSpec spec,
    UnaryOperator<List<String>> jobCommand,
    SpillSpace spillSpace) {
  NodeEnvironment(
      Path dataDirectory,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      ThreadLoop loop,
      NodeSpec spec,
      UnaryOperator<List<String>> jobCommand) {
    this(
        dataDirectory,
        cluster,
        settings,
        networks,
        loop,
        spec,
        jobCommand,
        settings.newSpillSpace(dataDirectory));
  }

  Address sqlAddress() {
    return new Address(settings.sqlHost(), spec.port());
  }

  public Address primarySqlAddress() {
    return new Address(settings.sqlHost(), spec.primaryPort());
  }

  public Address replicationAddress() {
    return cluster.databaseNode(spec.number());
  }

  public ReplicationSettings replication() {
    return ReplicationSettings.defaults();
  }

  /** A node's {@code server_id}: stable, and derived from the instance so that standbys differ. */
  long serverId(int number) {
    return serverId(cluster.instanceId(), number);
  }

  static long serverId(long clusterId, int number) {
    return (clusterId >>> 44) * 100 + number + 1;
  }

  String serverUuid(int number) {
    return new UUID(cluster.instanceId(), number).toString();
  }
}
