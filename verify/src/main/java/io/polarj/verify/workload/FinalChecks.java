package io.polarj.verify.workload;

import io.polarj.backup.schedule.BackupScheduler;
import io.polarj.server.backup.command.BackupCommand;
import io.polarj.server.check.CheckCommand;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Archive;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Commands;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a {@link HostCampaign} whose clients have stopped. It checks the cluster, destroys it, and
 * restores it from the scheduled backups.
 */
@NullMarked
record FinalChecks(
    Site site, ListAppendClients clients, Counters counters, VolumeFiller filler, Archive archive) {
  private static final List<Integer> WRITABLE_PORTS = List.of(Site.PORT, Site.PROXY_PORT);
  private static final List<Integer> READ_ONLY_PORTS = List.of(Site.PORT + 1, Site.PORT + 2);

  void run(boolean standby) throws IOException, SQLException {
    long startNanos = System.nanoTime();
    Map<Long, List<Long>> lists = clients.check();
    for (int number : WRITABLE_PORTS) {
      ports(number).forEach(port -> checkPort(port, /* readOnly= */ false, lists));
    }
    for (int number : READ_ONLY_PORTS) {
      ports(number).forEach(port -> checkPort(port, /* readOnly= */ true, lists));
    }
    SiteHost via = site.hosts().getFirst();
    filler.check(ports(Site.PORT).getFirst());
    site.log("every port of every host has the same lists");
    awaitArchive(via.data(), startNanos);
    checkSnapshot(via.data());

    if (!standby) {
      site.hosts().forEach(SiteHost::lose);
    } else if (!new StandbyPromotion(site, counters).run().equals(lists)) {
      throw new StartException(
          "the lists of the promoted standby differ from those of the history");
    }
    Commands.run(
        new BackupCommand(), "verify", "--from=" + archive.directory(), "--data=" + via.data());
    Path restored = site.root().resolve("restored");
    archive.restoreFromOldestBackup(restored);
    try (Cluster _ = new ClusterStart(restored, 0, Site.PORT, false).run(_ -> {})) {
      checkPort(SqlPort.local(Site.PORT), /* readOnly= */ false, lists);
      filler.check(SqlPort.local(Site.PORT));
    }
    site.log("the restored database equals its source");
  }

  private List<SqlPort> ports(int number) {
    return SqlPort.on(site, site.hosts(), number);
  }

  static void checkPort(SqlPort port, boolean readOnly, Map<Long, List<Long>> lists) {
    if ((port.number("SELECT @@read_only") != 0) != readOnly) {
      throw new StartException("@@read_only should be " + readOnly + " at " + port);
    }
    if (!ListAppendClients.contents(port).equals(lists)) {
      throw new StartException("the lists at " + port + " differ from those of the history");
    }
  }

  /** A check that could not run is repeated, but one with findings is not. */
  static void checkSnapshot(Path data) {
    int code =
        Waits.retry(
            "`polarj check` fails", () -> Commands.run(new CheckCommand(), "--data=" + data));
    if (code != 0) {
      throw new StartException("`polarj check` has found damage");
    }
  }

  /** Waits for the last redo, and for the backup that the faults may have delayed. */
  private void awaitArchive(Path data, long sinceNanos) {
    long lsn = clients.durableLsn();
    try (TopologyConnection topology = RemoteCtrl.topology(data);
        StatusWatch status = new StatusWatch(data, topology)) {
      status.awaitArchived(lsn);
      status.await(
          "the scheduled backups do not succeed",
          () -> isBackedUp(status, Duration.ofNanos(System.nanoTime() - sinceNanos)));
    }
  }

  /** Whether no backup is due, or the newest is at most this old. */
  private static boolean isBackedUp(StatusWatch status, Duration maxAge) {
    boolean current =
        status
            .detail(BackupScheduler.AGE)
            .filter(age -> !age.equals("none"))
            .filter(age ->
                status.detail("backup_next").isPresent()
                    || Long.parseLong(age) <= maxAge.toSeconds())
            .isPresent();
    return current
        && status.detail(BackupScheduler.ERROR).isEmpty()
        && status.detail(BackupScheduler.VERIFY_ERROR).isEmpty();
  }
}
