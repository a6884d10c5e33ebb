package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.repository.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The oracle on a history that has once lost data, and on damaged clusters and stores. */
@Tag("heavy")
@NullMarked
final class OracleTest {
  private final Tally tally = new Tally();
  private final Call call = new Call("sql", tally);

  @Test
  void aPruneKeepsTheObjectsOfADetachedBranchAndTheOracleMissesNoDamage() throws Exception {
    try (Workspace workspace = new Workspace();
        Estate estate =
            new Estate(
                workspace.newDirectory(),
                workspace.lane(0),
                Estate.Variant.PLAIN,
                new SplittableRandom(1))) {
      Site site = estate.found();
      Statements statements = Statements.on(estate, call, site, site.database);
      statements.create("t", true);
      InstanceSteps.createBranch(call.then("branch create --port"), site, "a");
      call.then("ctl volume detach").subject("branch-a").require(site);
      call.then("ctl snapshot delete").subject("db").subject(1).require(site);
      site.database.snapshots.clear();
      statements.dropAll();
      call.then("cold prune").require(site);
      assertThat(Oracle.findings(estate, tally)).isEmpty();

      statements.create("u", true);
      BackupSteps.create(estate, call.then(BackupSteps.CREATE), site, estate.targets.getFirst());
      int snapshot = Oracle.takeSnapshot(site, "db");
      site.database.snapshots.put(snapshot, site.database.content);
      ClusterSteps.createStandby(estate, call.then(ClusterSteps.UP));
      String backup = "backup " + estate.backups.getFirst().id();
      for (Path object : BackupSteps.coldObjects(estate)) {
        Files.delete(object);
      }
      assertThat(subjects(estate))
          .contains(
              "volume site1/db",
              "volume site1/branch-a",
              "snapshot site1/db@" + snapshot,
              "volume site2/db",
              backup);
    }
  }

  @Test
  void commandsLeaveTheOperatorsSnapshotsAndVolumesOfTheSameNames() throws Exception {
    try (Workspace workspace = new Workspace();
        Estate estate =
            new Estate(
                workspace.newDirectory(),
                workspace.lane(0),
                Estate.Variant.PLAIN,
                new SplittableRandom(1))) {
      Site site = estate.found();
      Call snapshot =
          call.then("ctl snapshot create --name").subject("db").option("--name", "branch-a");
      snapshot.require(site);
      InstanceSteps.createBranch(call.then("branch create --port"), site, "a");
      snapshot.require(site);
      call.then("ctl snapshot create").subject("branch-a").require(site);
      call.then("ctl snapshot clone").subject("branch-a").subject(1).subject("x").require(site);
      assertThat(call.then("branch delete").subject("a").run(site)).isFalse();
      assertThat(site.instances()).singleElement().matches(site::serves);
      call.then("ctl volume delete --yes").subject("x").flag("--yes", true).require(site);
      call.then("branch delete").subject("a").require(site);
      assertThat(site.snapshots("db"))
          .map(each -> each.path("number").asInt())
          .containsExactly(1, 3);

      call.then("ctl snapshot clone").subject("db").subject(1).subject("check-4").require(site);
      call.then("check").require(site);
      assertThat(site.list("/v1/volumes"))
          .map(each -> each.path("name").asText())
          .containsExactlyInAnyOrder("db", "check-4");
    }
  }

  @Test
  void changesThatTheOperatorDidNotOrderAreFound() throws Exception {
    try (Workspace workspace = new Workspace();
        Estate estate =
            new Estate(
                workspace.newDirectory(),
                workspace.lane(0),
                Estate.Variant.PLAIN,
                new SplittableRandom(1))) {
      Site site = estate.found();
      Statements.on(estate, call, site, site.database).create("t", false);
      Path target = estate.targets.getFirst();
      BackupSteps.create(estate, call.then(BackupSteps.CREATE), site, target);
      Backup backup = estate.backups.getFirst();
      Files.delete(target.resolve(Manifest.PREFIX + backup.id()));
      call.then("sql --execute").option("--execute", "DELETE FROM s.t").require(site);
      site.database.snapshots.put(77, site.database.content);
      site.volumes.put("gone", new Volume("gone", Content.NONE));
      call.then("pfs mkfs --volume --size")
          .option("--volume", "files")
          .option("--size", "64M")
          .require(site);
      site.volumes.put("files", new Volume("files", Content.NONE.withFile("/one", "lost")));

      assertThat(subjects(estate))
          .containsExactlyInAnyOrder(
              "node of site1/db",
              "volume site1/db",
              "snapshot site1/db@77",
              "volume site1/gone",
              "volume site1/files",
              "backup " + backup.id());
    }
  }

  private List<String> subjects(Estate estate) throws IOException {
    return Oracle.findings(estate, tally).stream()
        .map(finding -> finding.split(":", 2)[0])
        .toList();
  }
}
