package io.polarj.server.cluster;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.progress.Progress;
import io.polarj.replication.standby.StandbyRoles;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.sql.exec.admin.PartitionCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A database that no node serves, opened in this process without any listener for clients. */
public final class OfflineEngine {

  private static final int PAGES_PER_READ = 64;

  /** The cluster's own node is using its buffer pool on this host meanwhile. */
  private static final long MAX_CLONE_POOL_BYTES = 256L << 20;

  private OfflineEngine() {}

  /** Recovers the database if needed, checks it, and returns the findings. */
  public static List<String> check(Path data, ClusterIdentity cluster, Settings settings) {
    return check(data, cluster, settings, () -> {}, catalog -> {});
  }

  /**
   * Also passes the catalog to {@code inspection} while the database is open. On a standby it runs
   * {@code treesSkipped} instead.
   */
  public static List<String> check(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Runnable treesSkipped,
      Consumer<Catalog> inspection) {
    try (OfflineCtrl storage = OfflineCtrl.start(data, cluster, settings)) {
      storage.startLogMembers(cluster);
      VolumeAccess access =
          VolumeAccess.readWrite(
              "check", cluster, storage.networks(), storage.loop(), settings, () -> {});
      return check(access, settings, settings.primaryEngine(data), treesSkipped, inspection);
    }
  }

  /** Checks the database on a clone of a running cluster's volume, which it modifies. */
  public static List<String> checkClone(
      Path data,
      ClusterIdentity clone,
      Settings settings,
      Networks networks,
      Consumer<Catalog> inspection) {
    VolumeAccess access =
        VolumeAccess.readWrite("check", clone, networks, null, settings, () -> {});
    access.restoreTimeout();
    try {
      access.fillClone(settings);
      StandbyRoles.detachClone(access.fileSystem());
    } catch (IOException | EngineException e) {
      RunningRoles.closeInOrder(access);
      return List.of(e.getMessage());
    }
    EngineConfig config = settings.primaryEngine(data);
    long poolBytes = Math.min(config.bufferPoolBytes(), MAX_CLONE_POOL_BYTES);
    return check(access, settings, config.withBufferPoolBytes(poolBytes), () -> {}, inspection);
  }

  /**
   * Checks an open database. Rows are matched with their partitions only if the trees are valid.
   */
  public static List<String> findings(PrimaryEngine engine) {
    List<String> findings;
    try (Progress progress = Progress.start("checking the database", 0)) {
      findings = engine.diagnostics().check(progress);
    }
    return findings.isEmpty() ? PartitionCheck.run(engine) : findings;
  }

  /** Closes {@code access}. */
  private static List<String> check(
      VolumeAccess access,
      Settings settings,
      EngineConfig config,
      Runnable treesSkipped,
      Consumer<Catalog> inspection) {
    PrimaryEngine engine = null;
    try {
      Optional<StandbyMarker> standby = StandbyMarker.read(access.fileSystem());
      if (standby.isPresent()) {
        treesSkipped.run();
        return standby.get().consistent()
            ? checkStandby(access.storage(settings), settings)
            : List.of("the standby's base copy is not complete; start the cluster to repeat it");
      }
      if (!StoredDatabase.exists(access.fileSystem())) {
        return List.of();
      }
      engine = StoredDatabase.openHeld(access.storage(settings), config, ReplicaMemory.none());

      engine.bounds().flushBound(FlushBound.NONE);
      engine.bounds().purgeHorizon(() -> Long.MAX_VALUE);
      // Only a running primary knows how much redo the archive and the standbys still need.
      if (settings.get(BackupKeys.BACKUP_ARCHIVE).isEmpty()
          && !StandbyRoles.hasStandbys(access.fileSystem())) {
        engine.bounds().releaseStartupRedoHold();
      }
      engine.diagnostics().awaitRollbackOfLosers();
      inspection.accept(engine.catalog());
      return Stream.concat(findings(engine).stream(), access.comparePageServers().stream())
          .toList();
    } catch (IOException | EngineException.Corruption e) {
      return List.of(e.getMessage());
    } finally {
      RunningRoles.closeInOrder(engine, access);
    }
  }

  /**
   * Verifies redo and pages only: checking trees needs a rollback, which would fork the standby's
   * log.
   */
  private static List<String> checkStandby(DatabaseStorage storage, Settings settings)
      throws IOException {

    try (StandbyRedo redo = StandbyRedo.open(storage, settings.get(DatabaseKeys.REDO_AGE_MAX))) {
      redo.bounds(FlushBound.NONE, () -> 0);
      long lsn = redo.replayAll();
      List<BaseCopy.DataFile> files = BaseCopy.list(storage.volume());
      long pages = files.stream().mapToLong(BaseCopy.DataFile::pages).sum();
      try (Progress progress =
          Progress.start("checking the pages", pages * PageLayout.PAGE_BYTES)) {
        for (BaseCopy.DataFile file : files) {
          for (long page = 0; page < file.pages(); page += PAGES_PER_READ) {
            storage.copyPages(PageId.of(file.spaceId(), (int) page), PAGES_PER_READ, lsn);
            progress.advance(Math.min(PAGES_PER_READ, file.pages() - page) * PageLayout.PAGE_BYTES);
          }
        }
      }
      return List.of();
    } catch (EngineException.Corruption e) {
      return List.of(e.getMessage());
    }
  }
}
