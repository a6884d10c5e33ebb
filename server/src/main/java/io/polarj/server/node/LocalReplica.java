package io.polarj.server.node;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.platform.FormatLevel;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.topology.Member;
import io.polarj.replication.failover.NodeHost;
import io.polarj.replication.replica.ReplicaLink;
import io.polarj.replication.replica.ReplicaNode;
import io.polarj.replication.replica.ReplicaStatus;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.role.VolumeAccess;
import io.polarj.sql.exec.ReplicationSource;
import io.polarj.sql.exec.StandbyEndpoint;
import io.polarj.sql.protocol.MySqlServer;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A node's replica, with its own read-only mount and its clients. After a promotion it follows the
 * primary in the same node until its last client has left, so promotion interrupts no reader.
 *
 * <p>The node's worker thread starts and stops it. Any thread may read its state.
 */
public final class LocalReplica {
  private record Running(
      VolumeAccess access, ReplicaNode replica, ReplayedLevel level, MySqlServer server) {}

  private final NodeEnvironment node;
  private final SqlFront front;
  private volatile Member primary;
  private volatile Running running;
  private volatile boolean hasServed;
  private volatile InheritedPages lent;
  private boolean pinned;

  LocalReplica(NodeEnvironment node, SqlFront front) {
    this.node = node;
    this.front = front;
  }

  /** Starts the replica if necessary and keeps it running until the node's term ends. */
  public ReplicaNode pin() {
    start();
    pinned = true;
    return running.replica();
  }

  void start() {
    if (running != null) {
      return;
    }
    String name = node.spec().name();
    VolumeAccess access = VolumeAccess.readOnly(name, node.cluster(), node.networks(), node.loop());
    access.prepareSuccessor();
    ReplicaNode replica =
        ReplicaNode.start(
            access.storage(node.settings()),
            access.network(),
            node.loop(),
            () -> primary == null ? null : primary.replicationAddress(),
            new ReplicaLink.Identity(
                new SecureRandom().nextLong() >>> 1, name, node.sqlAddress().toString()),
            node.settings().replicaEngine(node.dataDirectory()),
            node.replication());
    replica.waitForLease(node.settings().get(FailoverKeys.FAILOVER_READ_WAIT));
    replica.useLocalPrimaries(node.networks().localPrimaries());
    hasServed = false;
    running =
        new Running(
            access,
            replica,
            new ReplayedLevel(() -> storageLevel(access, replica)),
            front.serve(
                replica.engine(),
                () -> {},
                () -> source(replica),
                StandbyEndpoint.NONE,
                node.primarySqlAddress()));
  }

  /** Lets the mount use the requests of the database's level. Does not block. */
  void followFormatLevel() {
    Running now = running;
    if (now.replica().serving()) {
      now.level().poll().ifPresent(now.access()::allowFormats);
    }
  }

  /** A standby has the level of its source, which says nothing about its own ChunkServers. */
  private static FormatLevel storageLevel(VolumeAccess access, ReplicaNode replica) {
    try {
      return StandbyMarker.exists(access.fileSystem())
          ? FormatLevel.V0_2
          : replica.engine().formatLevel();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the role of the volume cannot be read", e);
    }
  }

  boolean started() {
    return running != null;
  }

  void follow(Member next) {
    primary = next;
    Running now = running;
    if (now != null) {
      now.replica().redirect();
    }
  }

  /** On the node's loop. */
  NodeHost.Progress progress() {
    Running now = running;
    if (now == null) {
      return NodeHost.Progress.NONE;
    }
    boolean serving = now.replica().serving();
    if (serving) {
      hasServed = true;
    }
    return new NodeHost.Progress(serving, now.replica().appliedLsn(), now.replica().heardAtNanos());
  }

  /** The server for new clients; null until the replica has caught up for the first time. */
  MySqlServer server() {
    Running now = running;
    return now != null && hasServed ? now.server() : null;
  }

  /** Present under the same condition as {@link #server}, unless the writer controls its pool. */
  Optional<NodeCaches.Serving> serving() {
    return Optional.ofNullable(running)
        .filter(_ -> hasServed && !lends())
        .map(now -> new NodeCaches.Serving(now.replica().engine(), now.access().fileSystem()));
  }

  private Optional<ReplicationSource> source(ReplicaNode replica) {
    ReplicaStatus status = replica.status();
    int source = NodeSpec.numberOf(primary.name());
    return Optional.of(
        new ReplicationSource(
            node.primarySqlAddress(),
            node.serverId(source),
            node.serverUuid(source),
            status.attached(),
            status.serving(),
            status.durableLsn(),
            status.appliedLsn(),
            status.lagMillis(),
            status.serving() ? "" : status.lastError()));
  }

  NodeReport report() {
    Running now = running;
    if (now == null) {
      return new NodeReport(ServiceKind.REPLICA, 0, 0, 0, "not serving", Map.of());
    }
    ReplicaStatus status = now.replica().status();
    String cause = status.lastError().isEmpty() ? "" : ": " + status.lastError();
    return new NodeReport(
        ServiceKind.REPLICA,
        status.durableLsn(),
        status.appliedLsn(),
        status.primaryEpoch(),
        status.serving() ? "serving, lag " + status.lagMillis() + " ms" : "not serving" + cause,
        Map.of("lag_millis", String.valueOf(status.lagMillis())));
  }

  /** The read-only mount, if the replica runs. */
  Optional<VolumeAccess> access() {
    return Optional.ofNullable(running).map(Running::access);
  }

  ReplicaMemory lend() {
    ReplicaMemory memory = running == null ? ReplicaMemory.none() : running.replica().lend();
    lent = memory.warmStart().pages();
    return memory;
  }

  private boolean lends() {
    InheritedPages pages = lent;
    return pages != null && !pages.closed();
  }

  /** Takes back what the writer had borrowed. */
  void termEnded() {
    pinned = false;
    access().ifPresent(VolumeAccess::prepareSuccessor);
    if (lent != null) {
      lent.close();
      lent = null;
    }
  }

  /** Stops the replica of a primary once neither a client nor the writer needs it. */
  void stopIfUnused() {
    if (running != null && !pinned && !lends() && running.server().idle()) {
      stop();
    }
  }

  void stopWaitingForStorage() {
    Running now = running;
    if (now != null) {
      now.access().restoreTimeout();
    }
  }

  void stop() {
    termEnded();
    Running old = running;
    running = null;
    if (old != null) {
      old.access().restoreTimeout();
      old.replica().waitForLease(Duration.ZERO);
      try (VolumeAccess _ = old.access();
          ReplicaNode _ = old.replica();
          MySqlServer server = old.server()) {
        server.drain(node.settings().get(FailoverKeys.DRAIN_TIMEOUT));
      }
    }
  }
}
