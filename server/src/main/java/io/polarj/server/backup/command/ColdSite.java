package io.polarj.server.backup.command;

import io.polarj.backup.cold.ColdPrune;
import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.backup.cold.VolumeWalk;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.server.standby.ColdReport;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the copies of the database that a running cluster has. Not thread-safe. */
final class ColdSite implements ColdPrune.Site {
  private final Path data;
  private final ClusterVolumes volumes;
  private ColdReport report;

  ColdSite(Path data, ClusterVolumes volumes) {
    this.data = data;
    this.volumes = volumes;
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

  @Override
  public List<DatabaseCopy> otherCopies() throws IOException {
    return VolumeWalk.copies(volumes);
  }
}
