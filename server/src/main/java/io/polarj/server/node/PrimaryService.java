package io.polarj.server.node;

import io.polarj.backup.archive.RedoArchiver;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.PurgeStatus;
import io.polarj.engine.api.WriteDelay;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.replication.primary.PrimaryReplication;
import io.polarj.replication.standby.RedoSource;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.backup.ScheduledBackups;
import io.polarj.server.config.CopyMarker;
import io.polarj.server.config.StartException;
import io.polarj.sql.scheduler.EventScheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The read-write engine and the announcer that its replicas follow. */
final class PrimaryService implements WriterService {
  private static final Duration FINAL_SHIPPING_LIMIT = Duration.ofSeconds(10);

  private final PrimaryEngine engine;
  private final RedoSource shipper;
  private final Optional<RedoArchiver> archiver;
  private final Optional<ScheduledBackups> backups;
  private final StandbyRequests standbyRequests;
  private final PrimaryReplication replication;
  private final Runnable removeLocalPrimary;
  private final InstanceLevel instanceLevel;
  private final long epoch;
  private final CommitStall stall = new CommitStall();

  PrimaryService(WriterContext context, ColdRegistration cold) throws IOException {
    NodeEnvironment node = context.node();
    boolean fresh = !StoredDatabase.exists(context.access().fileSystem());
    if (fresh && !node.cluster().instance().isDefault()) {
      throw new StartException(
          "volume "
              + node.cluster().volume()
              + " holds no database; delete the instance, and restore a backup");
    }
    epoch = context.access().epoch();
    engine =
        openEngine(
            context, cold.writable(node.settings().primaryEngine(node.dataDirectory())), fresh);
    context.times().engineOpened(engine.diagnostics().scanCost());
    try {
      shipper = RedoSource.start(engine.redo(), engine.bounds(), context.shipping());
      archiver =
          BackupTargets.startArchiver(
              engine,
              context.stores(),
              node.dataDirectory(),
              context.access().volume().sizeBytes(),
              node.settings());
      backups =
          ScheduledBackups.of(
              node.dataDirectory(),
              node.cluster(),
              node.settings(),
              engine.redo(),
              node.jobCommand());
      // A standby may run an older release.
      if (shipper.standbys().isEmpty()) {
        engine.raiseFormatLevel(node.cluster().guaranteedLevel());
      }
      context.access().allowFormats(engine.formatLevel());
      CopyMarker.consume(
          context.access().fileSystem(), () -> EventScheduler.switchOffInCopy(engine));
    } catch (IOException | RuntimeException e) {
      engine.abandon();
      throw e;
    }
    engine.jobs().retention().space().capacity(context.access()::capacity);
    instanceLevel = new InstanceLevel(context, engine);
    standbyRequests = StandbyRequests.ofPrimary(context, engine, shipper);
    replication =
        PrimaryReplication.start(
            engine.redo(),
            engine.bounds(),
            context.network(),
            node.loop(),
            node.replicationAddress(),
            node.primarySqlAddress().toString(),
            !fresh,
            node.replication());
    boolean severalHosts = !node.cluster().hosts().otherAddresses().isEmpty();
    removeLocalPrimary =
        node.networks()
            .localPrimaries()
            .add(
                node.replicationAddress(),
                context.lease()::held,
                severalHosts ? this::announcedPosition : engine::visiblePosition);
    backups.ifPresent(ScheduledBackups::start);
  }

  /**
   * Lets the redo reach the replicas together with the position. On one host, their delay is
   * shorter.
   */
  private LogPosition announcedPosition() {
    LogPosition position = engine.visiblePosition();
    replication.announceNow();
    return position;
  }

  private static PrimaryEngine openEngine(
      WriterContext context, EngineConfig config, boolean fresh) {
    DatabaseStorage storage = context.access().storage(context.node().settings());
    try {
      return fresh
          ? StoredDatabase.create(storage, config, FormatLevel.NEWEST)
          : StoredDatabase.openHeld(storage, config, context.replica().lend());
    } catch (EngineException e) {
      throw new StartException("cannot open the database: " + e.getMessage(), e);
    }
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Override
  public StandbyRequests standbyRequests() {
    return standbyRequests;
  }

  @Override
  public void abortCommitWaits() {
    engine.redo().remote().abort();
  }

  @Override
  public void inheritLeases(Set<String> holders) {
    replication.inheritLeases(holders);
  }

  @Override
  public boolean healthy() {
    return engine.redo().healthy();
  }

  @Override
  public NodeReport report() {
    instanceLevel.poll();
    EngineStatus status = engine.status();
    NodeReport report =
        new NodeReport(
            ServiceKind.PRIMARY,
            status.durableLsn(),
            status.newestLsn(),
            epoch,
            "running",
            details(status));
    boolean stalled = stall.sample(status.newestLsn(), status.durableLsn(), System.nanoTime());
    Optional<String> failure = status.writeFailure();
    if (failure.isPresent()) {
      return report.notWritable("refusing writes", failure.get());
    }
    if (!stalled) {
      return report;
    }
    return engine.redo().remote().confirmedLsn() < engine.redo().locallyDurableLsn()
        ? report.notWritable(
            "waiting for a standby", "a synchronous standby does not confirm commits")
        : report.waitingForStorage();
  }

  private Map<String, String> details(EngineStatus status) {
    Map<String, String> details = new TreeMap<>();
    if (!status.backgroundErrors().isEmpty()) {
      details.put(
          "failing_threads", String.join(" ", new TreeMap<>(status.backgroundErrors()).keySet()));
    }
    details.put(NodeReport.FORMAT_LEVEL, String.valueOf(engine.formatLevel().code()));
    if (engine.diagnostics().refusesOverwrites()) {
      details.put(ServiceInfo.OVERWRITES_REFUSED, "true");
    }
    if (engine.jobs().retention().givesWay()) {
      details.put(NodeReport.RETENTION_SHORTENED, "true");
    }
    PurgeStatus purge = engine.purgeStatus().orElseThrow();
    details.put("purge_backlog", String.valueOf(purge.backlog()));
    if (!purge.holder().isEmpty()) {
      details.put(NodeReport.PURGE_HELD_BY, purge.holder());
      details.put(NodeReport.PURGE_HELD_SECONDS, String.valueOf(purge.heldSeconds()));
    }
    String delays =
        Stream.of(WriteDelay.values())
            .filter(cause -> status.counters().getOrDefault(cause.counter(), 0L) != 0)
            .map(WriteDelay::label)
            .collect(Collectors.joining(" "));
    if (!delays.isEmpty()) {
      details.put(NodeReport.WRITERS_DELAYED_BY, delays);
    }
    int prepared = engine.xaBranches().prepared().size();
    if (prepared > 0) {
      details.put("xa_prepared", String.valueOf(prepared));
    }
    archiver.map(RedoArchiver::details).ifPresent(details::putAll);
    backups.map(ScheduledBackups::details).ifPresent(details::putAll);
    return details;
  }

  @Override
  public long idleUntilMillis() {
    return archiver.stream().allMatch(RedoArchiver::isComplete)
        ? backups.map(ScheduledBackups::idleUntilMillis).orElse(InstanceRecord.NEVER)
        : 0;
  }

  @Override
  public void halt(boolean idle) {
    removeLocalPrimary.run();
    backups.ifPresent(ScheduledBackups::stop);
    try {
      engine.halt(idle);
    } finally {
      replication.close();
    }
  }

  @Override
  public void abandon() {
    removeLocalPrimary.run();
    backups.ifPresent(ScheduledBackups::stop);
    archiver.ifPresent(RedoArchiver::stop);
    shipper.close();
    engine.abandon();
  }

  @Override
  public String stopProgress() {
    int dirty = engine.diagnostics().dirtyPages();
    return dirty == 0
        ? WriterService.super.stopProgress()
        : "flushing dirty pages: " + dirty + " left";
  }

  @Override
  public void close() {
    removeLocalPrimary.run();
    backups.ifPresent(ScheduledBackups::stop);
    try (shipper) {
      engine.close();
      // With the complete log, a standby can be promoted and this cluster can then follow it.
      shipper.awaitShipped(engine.redo().locallyDurableLsn(), FINAL_SHIPPING_LIMIT);
      archiver.ifPresent(RedoArchiver::finish);
    } finally {
      archiver.ifPresent(RedoArchiver::stop);
      replication.close();
      backups.ifPresent(ScheduledBackups::close);
    }
  }
}
