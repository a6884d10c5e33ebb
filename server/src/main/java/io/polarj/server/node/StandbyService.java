package io.polarj.server.node;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.replication.replica.ReplicaNode;
import io.polarj.replication.standby.StandbyNode;
import io.polarj.replication.standby.StandbyReplicas;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.sql.exec.ReplicationSource;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The writer of a standby cluster. Its clients read from the node's own replica. */
final class StandbyService implements WriterService {
  private final WriterContext context;
  private final ReplicaNode replica;
  private final StandbyReplicas replicas;
  private final StandbyNode standby;
  private final StandbyRequests requests;
  private final HostLevels hosts;
  private final ReplayedLevel replayedLevel = new ReplayedLevel(() -> engine().formatLevel());

  /** What this cluster and its own standbys read, and the source may therefore write. */
  private volatile FormatLevel readableLevel = FormatLevel.V0_2;

  StandbyService(WriterContext context, Address source) throws IOException {
    this.context = context;
    NodeEnvironment node = context.node();
    Settings settings = node.settings();
    hosts = new HostLevels(node.cluster().hosts().guaranteedLevel());
    replica = context.replica().pin();
    replicas =
        new StandbyReplicas(
            context.network(),
            node.loop(),
            node.replicationAddress(),
            node.replication(),
            source,
            SiteClient.remote(source, settings));
    standby =
        new StandbyNode(
            context.access().storage(settings),
            address ->
                SiteClient.forRedo(
                    address, settings, node.cluster().clusterId(), () -> readableLevel),
            context.shipping(),
            settings.get(DatabaseKeys.REDO_AGE_MAX),
            replicas);
    requests = StandbyRequests.ofStandby(context, standby);
  }

  @Override
  public Engine engine() {
    return replica.engine();
  }

  @Override
  public StandbyRequests standbyRequests() {
    return requests;
  }

  @Override
  public Optional<ReplicationSource> source() {
    SiteState state = SiteState.ofStandby(standby, false);
    long sourceId = state.receiver().sourceId();
    return Optional.of(
        new ReplicationSource(
            standby.source(),
            sourceId == 0 ? 0 : NodeEnvironment.serverId(sourceId, 0),
            sourceId == 0 ? "" : new UUID(sourceId, 0).toString(),
            state.streaming(),
            replica.serving() && !state.failed(),
            state.lsn(),
            replica.appliedLsn(),
            state.receiver().lagMillis(),
            state.error().isEmpty() ? "" : state.describe()));
  }

  @Override
  public void inheritLeases(Set<String> holders) {
    replicas.inheritLeases(holders);
  }

  @Override
  public boolean healthy() {
    return standby.healthy();
  }

  @Override
  public NodeReport report() {
    updateReadableLevel();
    SiteState state = SiteState.ofStandby(standby, false);
    Map<String, String> details = new TreeMap<>();
    details.put("source", state.source());
    details.put(
        "source_lag_bytes",
        String.valueOf(Math.max(0, state.receiver().sourceLsn() - state.lsn())));
    if (replica.serving()) {
      replayedLevel
          .poll()
          .ifPresent(level -> {
            context.access().allowFileSystemFormats(level);
            details.put(NodeReport.FORMAT_LEVEL, String.valueOf(level.code()));
          });
    }
    if (state.streaming()) {
      details.put("lag_millis", String.valueOf(state.receiver().lagMillis()));
    }
    standby
        .redo()
        .map(redo -> redo.received().commitMillis())
        .filter(millis -> millis != 0)
        .ifPresent(millis -> details.put("last_commit", Instant.ofEpochMilli(millis).toString()));
    return new NodeReport(
        ServiceKind.STANDBY,
        state.lsn(),
        replica.appliedLsn(),
        context.access().epoch(),
        state.describe(),
        details);
  }

  private void updateReadableLevel() {
    hosts.refresh(context.access().polarCtrl());
    readableLevel = FormatLevel.min(hosts.common(), requests.standbysLevel());
  }

  @Override
  public void halt(boolean idle) {
    standby.halt();
    replicas.close();
  }

  @Override
  public void abandon() {
    close();
  }

  @Override
  public void close() {
    try (replicas) {
      standby.close();
    }
  }
}
