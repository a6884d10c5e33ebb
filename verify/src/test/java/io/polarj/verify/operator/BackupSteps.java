package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.ALWAYS;
import static io.polarj.verify.operator.Step.Theme.BACKUPS;
import static io.polarj.verify.operator.Step.Theme.NODES;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Manifest;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.ClusterIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Backups, restores, keys and the cold store. */
@NullMarked
final class BackupSteps {
  static final String RESTORE =
      "restore --from --backup --until --timeline --direct --allow-missing-cold";
  static final String CREATE =
      "backup create --to --rate --quick --init --include-cold --full --take-over --instance";

  static final List<Step> STEPS =
      List.of(
          Step.of(
              ALWAYS,
              2,
              (estate, call) -> pruneCold(estate, call, estate.anyRunning()),
              "cold prune"),
          Step.of(ALWAYS, 5, BackupSteps::forgetCluster, "cold forget --cluster"),
          Step.of(BACKUPS, 1, BackupSteps::forgetTarget, "cold forget --target --instance"),
          Step.of(BACKUPS, 1, (estate, call) -> call.run(estate.anyRunning()), "cold init"),
          Step.of(BACKUPS, 8, BackupSteps::create, CREATE),
          Step.of(
              BACKUPS,
              4,
              BackupSteps::prune,
              "backup prune --from --keep --keep-days --trust-clock --dry-run --quick --instance"),
          Step.of(BACKUPS, 5, BackupSteps::restore, RESTORE),
          Step.of(BACKUPS, 2, BackupSteps::rotateKey, "key rotate"),
          Step.of(BACKUPS, 1, BackupSteps::logOutcome, "POST /v1/history/backups"),
          Step.of(NODES, 1, BackupSteps::createInConsole, "POST /v1/actions/backup"));

  private BackupSteps() {}

  static void pruneCold(Estate estate, Call call, Site site) throws IOException {
    int before = coldObjects(estate).size();
    call.run(site);
    call.note("deleted cold objects", before - coldObjects(estate).size());
  }

  static List<Path> coldObjects(Estate estate) throws IOException {
    Path objects = estate.cold.resolve(ColdObjects.PREFIX);
    if (Files.notExists(objects)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(objects)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Deletes a stopped cluster with its branches and snapshots. Its backups remain. */
  private static void forgetCluster(Estate estate, Call call) throws IOException {
    Site heir = estate.anyRunning();
    Site deleted =
        estate.any(
            ClusterSteps.stopped(estate).stream()
                .filter(site -> ClusterIdentity.read(site.data) != null)
                .toList());
    String id = HexFormat.of().toHexDigits(ClusterIdentity.require(deleted.data).clusterId());
    System.out.println("$ rm -r " + deleted);
    estate.sites.remove(deleted);
    Directories.delete(deleted.data);
    call.option("--cluster", id).run(heir);
  }

  private static void forgetTarget(Estate estate, Call call) {
    Path target = estate.any(estate.targets);
    Site site = estate.anyRunning();
    InstanceSteps.select(estate, call, site);
    if (call.option("--target", target).run(site)) {
      estate.forgottenTargets.add(target);
      giveUp(estate, backup -> backup.target().equals(target));
    }
  }

  /** A direct restore tells the operator to keep its backup until the first start. */
  private static void giveUp(Estate estate, Predicate<Backup> backups) {
    estate.backups.removeIf(backups);
    estate.sites.removeIf(site -> site.loadsFrom != null && backups.test(site.loadsFrom));
  }

  /** The IDs of a target's backups, oldest first. */
  private static List<String> stored(Path target) {
    String[] names = target.resolve(Manifest.PREFIX).toFile().list();
    return names == null ? List.of() : Stream.of(names).sorted().toList();
  }

  private static void create(Estate estate, Call call) {
    for (String flag : List.of("--quick", "--init", "--include-cold", "--full", "--take-over")) {
      call.flag(flag, estate.oneIn(4));
    }
    Site site = estate.anyRunning();
    create(
        estate, call, site, InstanceSteps.select(estate, call, site), estate.any(estate.targets));
  }

  static void create(Estate estate, Call call, Site site, Path target) {
    create(estate, call, site, site.database, target);
  }

  private static void create(Estate estate, Call call, Site site, Volume volume, Path target) {
    if (call.option("--to", target).option("--rate", 0).run(site)) {
      estate.backups.add(new Backup(target, stored(target).getLast(), volume.rows()));
    }
  }

  /** Rare, because it takes a process. */
  private static void createInConsole(Estate estate, Call call) {
    Step.require(estate.variant.archive() && estate.oneIn(2));
    Site site = estate.anyRunning();
    Path target = estate.targets.getFirst();
    if (ClusterSteps.runAction(call, site)) {
      estate.backups.add(new Backup(target, stored(target).getLast(), site.database.rows()));
    }
  }

  private static void logOutcome(Estate estate, Call call) {
    call.field("target", estate.any(estate.targets).toString())
        .field("succeeded", estate.oneIn(2))
        .run(estate.anyRunning());
  }

  /** Only the backups that the options do not keep may go. */
  private static void prune(Estate estate, Call call) {
    Path target = estate.any(estate.backups).target();
    List<String> before = stored(target);
    int keep = 1 + estate.below(2);
    boolean dryRun = estate.oneIn(6);
    boolean byAge = estate.oneIn(6);
    call.option("--from", target)
        .option(byAge ? "--keep-days" : "--keep", keep)
        .flag("--trust-clock", byAge && estate.oneIn(2))
        .flag("--dry-run", dryRun)
        .flag("--quick", estate.oneIn(2));
    Site site = estate.any(estate.sites);
    InstanceSteps.select(estate, call, site);
    if (call.run(site) && !dryRun && !byAge) {
      List<String> removed = new ArrayList<>(before.subList(0, Math.max(0, before.size() - keep)));
      removed.removeAll(stored(target));
      giveUp(estate, backup -> backup.target().equals(target) && removed.contains(backup.id()));
    }
  }

  /** The new cluster starts with a later step. */
  private static void restore(Estate estate, Call call) throws IOException {
    Backup backup = estate.any(estate.backups);
    Step.require(estate.hasRoomForSite());
    List<Inventory.Window> windows = Oracle.windows(estate, backup.target());
    Site site = estate.newSite();
    call.option("--from", backup.target()).flag("--allow-missing-cold", estate.oneIn(6));
    if (!windows.isEmpty() && estate.oneIn(2)) {
      Inventory.Window window = estate.any(windows);
      call.option("--until", window.toLsn()).option("--timeline", window.timeline()).require(site);
      site.database.content = Content.NONE.with(Oracle.restoredState(estate, site.data));
    } else {
      boolean direct = estate.oneIn(3);
      call.option("--backup", backup.id()).flag("--direct", direct).require(site);
      site.database.content = Content.NONE.with(backup.rows());
      site.loadsFrom = direct ? backup : null;
    }
    estate.sites.add(site);
  }

  /** As in the manual: the former keys go once every store has the new one. */
  private static void rotateKey(Estate estate, Call call) throws IOException {
    Step.require(estate.variant.encrypted());
    String key = estate.newKey();
    PrivateFiles.write(estate.keys, key + Files.readString(estate.keys));
    call.subject(estate.cold);
    estate.targets.stream().filter(Files::exists).forEach(call::subject);
    if (call.run(estate.any(estate.sites))) {
      PrivateFiles.write(estate.keys, key);
    }
  }
}
