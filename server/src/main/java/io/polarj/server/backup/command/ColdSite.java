package io.polarj.server.backup.command;

import io.polarj.backup.ColdPrune;
import io.polarj.backup.ColdUsers;
import io.polarj.backup.DatabaseCopy;
import io.polarj.backup.Inventory;
import io.polarj.backup.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.lsm.ColdUse;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.replay.LogSummary;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.standby.ColdReport;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the copies of the database that a running cluster has. Not thread-safe. */
final class ColdSite implements ColdPrune.Site {
  private final Path data;
  private final Settings settings;
  private final ClusterIdentity identity;
  private final ColdUsers users;
  private final String clusterId;
  private ColdReport report;

  ColdSite(Path data, ClusterIdentity identity, ColdUsers users) {
    this.data = data;
    this.settings = Settings.read(data);
    this.identity = identity;
    this.users = users;
    this.clusterId = identity.asColdUser(data).id();
  }

  private ColdReport report() throws IOException {
    if (report == null) {
      try (SiteClient writer = SiteClient.local(data)) {
        report = ColdReport.fromBytes(writer.send(StandbyVerb.COLD));
      }
    }
    return report;
  }

  @Override
  public Optional<ColdUse> use() throws IOException {
    return Optional.ofNullable(report().use());
  }

  @Override
  public DatabaseCopy database() throws IOException {
    return report().database();
  }

  /** A branch and any other clone keep their snapshot. */
  @Override
  public List<DatabaseCopy> snapshots() throws IOException {
    List<DatabaseCopy> copies = new ArrayList<>();
    try (VolumeAdmin admin = new VolumeAdmin(data)) {
      for (SnapshotView snapshot : admin.snapshots()) {
        try (RemoteVolume volume = SnapshotBackup.mount(identity, settings, snapshot)) {
          FileSystem files = volume.fileSystem();
          Checkpoint checkpoint = CheckpointFile.read(files);
          // In log mode a snapshot has no redo, and every copy made from it ends after its
          // checkpoint.
          LogSummary log =
              LogModeMarker.exists(files)
                  ? LogSummary.at(checkpoint)
                  : LogSummary.scan(files, checkpoint);
          String name = "snapshot %d (%s)".formatted(snapshot.number(), snapshot.name());
          copies.add(new DatabaseCopy(name, log.timelines(), log.endLsn()));
        }
      }
    }
    return copies;
  }

  @Override
  public List<DatabaseCopy> backups() throws IOException {
    for (String location : BackupTargets.configuredLocations(settings)) {
      addIfExists(location);
    }
    List<DatabaseCopy> copies = new ArrayList<>();
    for (String location : users.targets(clusterId)) {
      try {
        copies.addAll(backupsIn(location));
      } catch (IOException e) {
        throw new IOException(
            "nothing was deleted, because the backups in %s cannot be read (%s). If they are gone, run `polarj cold forget --target %1$s`"
                .formatted(location, e.getMessage()),
            e);
      }
    }
    return copies;
  }

  private void addIfExists(String target) throws IOException {
    try (ObjectStore store = BackupTargets.open(target, settings)) {
      if (new Repository(store).exists()) {
        users.addTarget(clusterId, store.location());
      }
    }
  }

  private List<DatabaseCopy> backupsIn(String location) throws IOException {
    try (ObjectStore store = BackupTargets.open(location, settings)) {
      Inventory inventory = Inventory.ofRanges(new Repository(store));
      if (!inventory.damage().isEmpty()) {
        throw new IOException(inventory.damage().getFirst());
      }
      return inventory.backups().stream()
          .map(backup ->
              new DatabaseCopy(
                  "backup " + backup.id() + " in " + location, backup.timelines(), backup.endLsn()))
          .toList();
    }
  }
}
