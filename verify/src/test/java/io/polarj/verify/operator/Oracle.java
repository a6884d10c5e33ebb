package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.ObjectStore;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads back all that the operator has not deleted. It ends a history: it starts the stopped
 * clusters, and its snapshots and trial restores would protect cold objects from later prunes.
 */
@NullMarked
final class Oracle {
  private interface Check {
    void run() throws IOException, SQLException, InterruptedException;
  }

  private final Estate estate;
  private final Call call;
  private final List<String> findings = new ArrayList<>();
  private int scratchDirectories;

  private Oracle(Estate estate, Tally tally) {
    this.estate = estate;
    call = new Call("oracle", tally);
  }

  /** Returns a line for each thing that does not have its expected content. */
  static List<String> findings(Estate estate, Tally tally) throws IOException {
    Oracle oracle = new Oracle(estate, tally);
    for (Site site : ClusterSteps.stopped(estate)) {
      oracle.check("cluster", site, () -> ClusterSteps.start(estate, oracle.call, site));
    }
    oracle.check("standbys", "", estate::ship);
    for (Site site : estate.sites) {
      if (site.running()) {
        oracle.checkSite(site);
      }
    }
    estate.backups.forEach(oracle::checkBackup);
    for (Path target : estate.targets) {
      oracle.check("target", target.getFileName(), () -> oracle.checkArchive(target));
    }
    return oracle.findings;
  }

  private void check(String kind, Object name, Check check) {
    try {
      check.run();
      call.note("checked: " + kind, 1);
    } catch (IOException
        | SQLException
        | InterruptedException
        | RuntimeException
        | AssertionError e) {
      findings.add(kind + " " + name + ": " + e);
    }
  }

  private void checkSite(Site site) throws IOException {
    Map<Volume, Integer> served = site.served();
    served.forEach((volume, port) ->
        check("node of", site + "/" + volume.name, () -> checkNode(site, volume, port)));
    for (Volume volume : site.volumes.values()) {
      String name = site + "/" + volume.name;
      volume.snapshots.forEach((number, content) ->
          check(
              "snapshot",
              name + "@" + number,
              () -> checkStored(site, volume.name, number, content)));
      check(
          "volume",
          name,
          () -> {
            site.settle(volume.name);
            int snapshot = served.containsKey(volume) ? takeSnapshot(site, volume.name) : 0;
            checkStored(site, volume.name, snapshot, site.snapshotOf(volume));
          });
    }
    if (estate.variant.logMode()) {
      // Only a clone can read the pages and the cold objects past the primary's caches.
      check("log", site, () -> call.then("check").require(site));
    }
  }

  static int takeSnapshot(Site site, String volume) {
    int number =
        site.admin()
            .post(CtlClient.volumePath(volume) + "/snapshots", Map.of())
            .path("number")
            .asInt();
    site.settle(volume);
    return number;
  }

  /** A standby's node applies the redo some time after it has been stored. */
  private static void checkNode(Site site, Volume volume, int port) throws SQLException {
    if (volume == site.database && site.source != null) {
      Site.await("the rows of " + site, () -> query(site, port).equals(volume.rows().tables()));
    } else {
      assertThat(query(site, port)).isEqualTo(volume.rows().tables());
    }
  }

  private static Map<String, List<Long>> query(Site site, int port) throws SQLException {
    Map<String, List<Long>> tables = new TreeMap<>();
    try (Statement statement = site.statement(port)) {
      for (String table : column(statement, "SHOW TABLES FROM " + Rows.SCHEMA)) {
        tables.put(
            table,
            column(statement, "SELECT copy FROM %s.%s ORDER BY id".formatted(Rows.SCHEMA, table))
                .stream()
                .map(Long::valueOf)
                .toList());
      }
    }
    return tables;
  }

  private static List<String> column(Statement statement, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        values.add(result.getString(1));
      }
    }
    return values;
  }

  private void checkStored(Site site, String volume, int snapshot, Content expected)
      throws IOException {
    if (expected.equals(Content.NONE)) {
      assertThat(
              snapshot == 0
                  || site.snapshots(volume).stream()
                      .anyMatch(each -> each.path("number").asInt() == snapshot))
          .as("it exists")
          .isTrue();
      return;
    }
    Path copy = scratch();
    call.then("pfs cp --volume --snapshot -r")
        .option("--volume", volume)
        .option("--snapshot", snapshot)
        .flag("-r", true)
        .subject("pfs:/")
        .subject(copy)
        .require(site);
    Map<String, String> files = new TreeMap<>();
    for (String path : Content.PATHS) {
      if (Files.exists(Path.of(copy + path))) {
        files.put(path, Files.readString(Path.of(copy + path)));
      }
    }
    assertThat(files).isEqualTo(expected.files());
    if (expected.rows().isPresent()) {
      try (FileSystem database = new LocalFileSystem(copy, false)) {
        assertThat(StoredRows.read(database, site.data)).isEqualTo(expected.rows().get().tables());
      }
    }
    Directories.delete(copy);
  }

  private Path scratch() {
    return estate.root.resolve("scratch" + scratchDirectories++);
  }

  private void checkBackup(Backup backup) {
    check(
        "backup",
        backup.id(),
        () -> {
          Rows restored =
              restore(
                  call.then(BackupSteps.RESTORE)
                      .option("--from", backup.target())
                      .option("--backup", backup.id()));
          assertThat(restored.tables()).isEqualTo(backup.rows().tables());
        });
  }

  private void checkArchive(Path target) throws IOException {
    for (Inventory.Window window : windows(estate, target)) {
      check(
          "window",
          window,
          () ->
              restore(
                  call.then(BackupSteps.RESTORE)
                      .option("--from", target)
                      .option("--until", window.toLsn())
                      .option("--timeline", window.timeline())));
    }
  }

  private Rows restore(Call restore) throws IOException {
    Path data = scratch();
    estate.configure(data, "");
    restore.require(data);
    Rows rows = restoredState(estate, data);
    Directories.delete(data);
    return rows;
  }

  /** The periods that the archive offers beyond its backups. */
  static List<Inventory.Window> windows(Estate estate, Path target) throws IOException {
    if (estate.forgottenTargets.contains(target)
        || estate.backups.stream().noneMatch(backup -> backup.target().equals(target))) {
      return List.of();
    }
    try (ObjectStore store =
        BackupTargets.open(target.toString(), Settings.read(estate.sites.getFirst().data))) {
      return new Inventory(new Repository(store))
          .windows().stream().filter(window -> window.fromLsn() < window.toLsn()).toList();
    }
  }

  /** The rows of a restore that has not started yet. A database must have had them. */
  static Rows restoredState(Estate estate, Path data) throws IOException {
    Path copy = Files.createTempDirectory(estate.root, "restored");
    Path files = data.resolve("restore.ready");
    try (Stream<Path> paths = Files.walk(files)) {
      for (Path path : paths.toList()) {
        Files.copy(path, copy.resolve(data.relativize(path)));
      }
    }
    Map<String, List<Long>> tables;
    try (FileSystem database = new RestoredFiles(copy).open()) {
      tables = StoredRows.read(database, data);
    }
    Directories.delete(copy);
    return estate.states.stream()
        .filter(state -> state.tables().equals(tables))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no database has had the rows " + tables));
  }
}
