package io.polarj.server.backup.command;

import io.polarj.backup.cold.ColdPrune;
import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.VolumeAdmin;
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

  private ColdReport report;

  ColdSite(Path data, ClusterIdentity identity) {
    this.data = data;
    this.settings = Settings.read(data);
    this.identity = identity;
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
          String name = "snapshot %d (%s)".formatted(snapshot.number(), snapshot.name());
          copies.add(DatabaseCopy.ofSnapshot(name, volume.fileSystem()));
        }
      }
    }
    return copies;
  }
}
