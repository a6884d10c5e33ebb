package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Makes incomplete copies of an intact target, and checks what verify, restore and prune do with
 * them. The expectations come from comparing the files, and from the rows that restores produce.
 */
@NullMarked
final class IncompleteCopies {
  /** The loss of such a file always matters. That of a block or segment may not. */
  private static final Set<String> ESSENTIAL_KINDS =
      Set.of("polarj-repository", "backups", "timelines", "identity", "keys", "catalog");

  private final Mounts mounts;
  private final RestoreOracle oracle;
  private final Random random;
  private final Consumer<String> log;
  private final Consumer<String> count;
  private final Inventory original;
  private final TargetFiles files;

  IncompleteCopies(
      Mounts mounts,
      RestoreOracle oracle,
      Random random,
      String target,
      Consumer<String> log,
      Consumer<String> count)
      throws IOException {
    this.mounts = mounts;
    this.oracle = oracle;
    this.random = random;
    this.log = log;
    this.count = count;
    original = new Inventory(mounts.repository(target));
    files = TargetFiles.read(Path.of(target));
  }

  /** Checks a copy that was interrupted, or has lost a file or a directory. */
  void checkOne() throws IOException {
    String name = files.anyName(random);
    TargetFiles.Order order = anyOrder();
    switch (random.nextInt(7)) {
      case 0, 1 -> check("deleted " + TargetFiles.kindOf(name), name, files.without(name));
      case 2 ->
          check("truncated " + TargetFiles.kindOf(name), name, files.withTruncated(name, random));
      case 3 -> check("deleted directory", name, files.without(name.replaceFirst("/[^/]*$", "/")));
      case 4 ->
          check(
              "deleted with the catalog",
              name,
              files.without(name).without(TargetFiles.CATALOG).without(TargetFiles.CATALOG_FLAG));
      default ->
          check("copy " + order, name, files.copiedOver(TargetFiles.none(), order, name, random));
    }
  }

  private void check(String damage, String name, TargetFiles copy) throws IOException {
    log.accept(damage + " at " + name);
    count.accept(damage);
    Path directory = write(copy);
    Repository repository = mounts.repository(directory.toString());
    TargetFiles lost = files.notIn(copy);
    if (verifies(repository)) {
      assertThat(lost.kinds()).doesNotContainAnyElementsOf(ESSENTIAL_KINDS);
      if (lost.kinds().contains("blocks") || lost.kinds().contains("redo")) {
        checkEverythingRestores(new Inventory(repository));
      }
      assertThat(new Reach(new Inventory(repository), List.of()).describeVerified())
          .filteredOn(line -> line.contains("intact"))
          .hasSize(copy.has(TargetFiles.CATALOG_FLAG) ? original.backups().size() : 0);
    } else if (verifies(original.repository())) {
      assertThat(lost.kinds())
          .as("the reason for a refusal")
          .anyMatch(kind -> !kind.equals("stray"));
    }
    checkLatest(repository, List.of());
    if (!copy.has(TargetFiles.CATALOG)) {
      assertThatIOException().isThrownBy(() -> planLatest(new Inventory(repository)));
    }
    if (prunes(repository)) {
      count.accept("prune of an incomplete copy");
      lost.writeTo(directory);
      assertThat(keptByPrune().notIn(TargetFiles.read(directory)).kinds())
          .as("removed only because the copy was incomplete")
          .isSubsetOf("catalog", "flag", "locks");
    }
    Directories.delete(directory);
  }

  /** An older copy that was brought up to date only in part is consistent more often than not. */
  void checkUpdateOf(TargetFiles older, List<ClusterRecord> records) throws IOException {
    if (original.leaves().size() == 1) {
      String last = files.anyName(random);
      TargetFiles.Order order = anyOrder();
      log.accept("update an older copy " + order + " up to " + last);
      count.accept("interrupted update of a copy");
      Path directory = write(files.copiedOver(older, order, last, random));
      checkLatest(mounts.repository(directory.toString()), records);
      Directories.delete(directory);
    }
  }

  /** A restore that neither fails nor warns must reach the end of the original. */
  private void checkLatest(Repository copy, List<ClusterRecord> records) throws IOException {
    RestorePlan plan;
    try {
      List<ClusterRecord.Entry> recorded = new ArrayList<>();
      for (ClusterRecord record : records) {
        recorded.addAll(record.entriesOf(copy, log));
      }
      Reach reach = new Reach(new Inventory(copy), recorded);
      plan = planLatest(reach.inventory());
      if (!warnings(reach).isEmpty() || !reach.shortfalls().isEmpty()) {
        count.accept("restores with a warning");
        return;
      }
    } catch (IOException e) {
      log.accept("  refused: " + e.getMessage());
      return;
    }
    RestorePlan expected = planLatest(original);
    assertThat(plan.head().timelines().positionAt(plan.stopLsn()))
        .as("the end of a silent restore")
        .isEqualTo(expected.head().timelines().positionAt(expected.stopLsn()));
    try {
      oracle.check(asOriginal(plan, expected));
    } catch (IOException e) {
      log.accept("  failed: " + e.getMessage());
      assertThat(verifies(copy)).as("verified, but does not restore").isFalse();
    }
  }

  /** Restores each backup, and replays each window from its first backup to its end. */
  private void checkEverythingRestores(Inventory copy) throws IOException {
    count.accept("harmless losses");
    for (Manifest backup : original.backups()) {
      oracle.check(
          asOriginal(RestorePlan.of(copy, backup.id()), RestorePlan.of(original, backup.id())));
    }
    for (Inventory.Window window : original.windows()) {
      oracle.check(asOriginal(whole(window, copy), whole(window, original)));
    }
  }

  private RestorePlan whole(Inventory.Window window, Inventory target) throws IOException {
    return RestorePlan.of(
        target,
        new RestorePoint.Lsn(window.toLsn()),
        original.backupsOf(RestorePlan.named(original, window.timeline())).stream()
            .filter(backup -> backup.endLsn() == window.fromLsn())
            .map(Manifest::id)
            .findFirst(),
        Optional.of(window.timeline()));
  }

  private RestoreOracle.Offer asOriginal(RestorePlan plan, RestorePlan expected) {
    ModelTables rows = oracle.rowsAt(expected.head().timelines(), expected.stopLsn());
    return new RestoreOracle.Offer(
        "LSN " + expected.stopLsn() + " of a copy", plan, List.of(rows), false);
  }

  private static RestorePlan planLatest(Inventory target) throws IOException {
    return RestorePlan.of(target, new RestorePoint.Latest(), Optional.empty(), Optional.empty());
  }

  /** What a prune leaves of a complete copy. */
  private TargetFiles keptByPrune() throws IOException {
    Path directory = write(files);
    assertThat(prunes(mounts.repository(directory.toString()))).isTrue();
    TargetFiles kept = TargetFiles.read(directory);
    Directories.delete(directory);
    return kept;
  }

  private boolean verifies(Repository target) {
    try {
      return Verification.run(new Inventory(target), mounts.access(), _ -> {}).isEmpty();
    } catch (IOException e) {
      log.accept("  cannot verify: " + e.getMessage());
      return false;
    }
  }

  private boolean prunes(Repository target) {
    try {
      new Retention(1, System.currentTimeMillis())
          .prune(target, mounts.access(), false, random.nextBoolean());
      return true;
    } catch (IOException e) {
      log.accept("  not pruned: " + e.getMessage());
      return false;
    }
  }

  private static List<String> warnings(Reach reach) throws IOException {
    return reach.describe(reach.inventory().leaves().getLast()).stream()
        .filter(line -> line.startsWith("warning: "))
        .toList();
  }

  private Path write(TargetFiles copy) throws IOException {
    Path directory = Files.createTempDirectory(mounts.root, "copy");
    copy.writeTo(directory);
    return directory;
  }

  private TargetFiles.Order anyOrder() {
    return TargetFiles.Order.values()[random.nextInt(TargetFiles.Order.values().length)];
  }
}
