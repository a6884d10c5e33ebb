package io.polarj.backup;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.archive.RedoArchive;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.restore.SchemaChange;
import io.polarj.backup.store.MissingTargetException;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and the redo archive of an engine on local files. */
@Tag("slow")
class BackupTest {
  private static final long AMPLE = 1 << 30;
  private static final RestorePoint LATEST = new RestorePoint.Latest();
  private static final StoreAccess ACCESS =
      new StoreAccess(
          Optional.empty(), location -> ObjectStore.open(location, S3Settings.NONE, Duration.ZERO));

  @TempDir Path root;
  private Path target;
  private Repository repository;
  @AutoClose private LocalDatabase database;

  /** A target that fails after a number of writes. */
  private record FailingStore(ObjectStore store, AtomicInteger writesLeft) implements ObjectStore {
    @Override
    public void put(String key, byte[] content) throws IOException {
      if (writesLeft.getAndDecrement() <= 0) {
        throw new IOException("disk full");
      }
      store.put(key, content);
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
      return store.get(key);
    }

    @Override
    public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
      store.forEachKey(prefix, visitor);
    }

    @Override
    public void delete(String key) throws IOException {
      throw new IOException("unreachable");
    }

    @Override
    public String location() {
      return store.location();
    }
  }

  @BeforeEach
  void create() throws IOException {
    target = root.resolve("target");
    repository =
        new Repository(ObjectStore.open(target.toString(), S3Settings.NONE, Duration.ZERO));
    database = new LocalDatabase(root.resolve("source"));
  }

  @Test
  void resumedAndIncrementalBackupsStoreOnlyWhatIsMissing() throws IOException {
    database.insert(0, 6000);
    Repository failing =
        new Repository(new FailingStore(repository.store(), new AtomicInteger(10)));
    assertThatThrownBy(() -> database.backUp(failing)).hasMessage("disk full");
    assertThatThrownBy(() -> ids(LATEST)).hasMessageContaining("no complete backup");
    Manifest resumed = database.backUp(repository);
    assertThat(resumed.storedBytes()).isLessThan(5_000_000);

    database.insert(-1, 1);
    database.insert(7000, 1);
    assertThat(database.backUp(repository).storedBytes()).isLessThan(100_000);
    Retention newest = new Retention(1, System.currentTimeMillis());
    assertThat(newest.prune(repository, ACCESS, true, true).backups())
        .containsExactly(resumed.id());
    assertThat(new Retention(1, resumed.millis()).prune(repository, ACCESS, false, true).backups())
        .isEmpty();
    try (LocalDatabase first = restore(RestorePlan.of(new Inventory(repository), resumed.id()))) {
      assertThat(first.ids()).hasSize(6000);
    }
    assertThat(newest.prune(repository, ACCESS, false, true).objects()).isPositive();
    assertThat(findings()).isEmpty();
    assertThat(ids(LATEST)).hasSize(6002);
  }

  @Test
  void everyDamagedOrMissingObjectIsRefusedByName() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    for (int id = 0; id < 2; id++) {
      database.insert(id, 1);
      archive.catchUp();
    }
    new Retention(1, 0)
        .prune(repository, ACCESS, false, true); // Leaves only what the restore reads.
    assertThat(findings()).isEmpty();
    for (String prefix : List.of("backups/", "blocks/", "redo/", "timelines/")) {
      assertThat(repository.store().list(prefix)).isNotEmpty();
      for (String key : repository.store().list(prefix)) {
        if (key.equals(TargetFiles.CATALOG_FLAG)) {
          continue; // It matters only without the catalog.
        }
        byte[] bytes = Files.readAllBytes(target.resolve(key));
        byte[] flipped = bytes.clone();
        flipped[bytes.length / 2] ^= 1;
        Files.write(target.resolve(key), flipped);
        assertRefused(key);
        Files.delete(target.resolve(key));
        assertRefused(key);
        Files.write(target.resolve(key), bytes);
      }
    }
  }

  private void assertRefused(String key) throws IOException {
    assertThat(findings()).anyMatch(finding -> finding.contains(key));
    assertThatThrownBy(() -> ids(LATEST)).hasMessageContaining(key);
  }

  @Test
  void aFailedRestoreCannotStartAndANewBackupReplacesDamagedBlocks() throws IOException {
    database.insert(0, 10);
    for (Extent extent :
        Contents.read(repository, database.backUp(repository)).allExtents(repository)) {
      repository.store().put(Repository.blockKey(extent.base()), new byte[3]);
    }
    RestoredFiles restored = new RestoredFiles(root.resolve("restored"));
    assertThatThrownBy(() -> finishRestore(restored, plan(LATEST)))
        .hasMessageContaining("truncated");
    assertThat(restored.unfinished()).isTrue();
    assertThat(restored.ready()).isFalse();
    database.backUp(repository);
    finishRestore(restored, plan(LATEST));
    assertThat(restored.ready()).isTrue();
    assertThat(restored.sizeBytes()).isGreaterThan(1 << 20);
  }

  @Test
  void aDirectRestoreKeepsNoPagesAndResumesInTheVolume() throws IOException {
    database.insert(0, 4000);
    List<Extent> extents =
        Contents.read(repository, database.backUp(repository)).allExtents(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    database.insert(4000, 1);
    archive.catchUp();
    Path lastBlock = target.resolve(Repository.blockKey(extents.getLast().base()));
    Path away = Files.move(lastBlock, root.resolve("away"));
    RestoredFiles restored = new RestoredFiles(root.resolve("restored"));
    ColdRestore.Options cold = new ColdRestore.Options(ACCESS, Optional.empty(), false);
    assertThatThrownBy(() -> restored.prepareDirect(plan(LATEST), cold, _ -> {}))
        .hasMessageContaining(lastBlock + " is missing");

    Files.write(lastBlock, new byte[100]);
    restored.prepareDirect(plan(LATEST), cold, _ -> {});
    assertThat(restored.hasPages()).isFalse();
    restored.finish();
    database.insert(4001, 1);
    archive.catchUp();
    assertThat(archive.mergeSegments()).isPositive();
    FileSystem volume = new LocalFileSystem(Files.createDirectory(root.resolve("volume")), false);
    Workers.Job start =
        () ->
            restored.importInto(DatabaseStorage.onVolume(volume), database.config, ACCESS, _ -> {});
    assertThatThrownBy(start::run).hasMessageContaining(lastBlock + " is damaged");

    Files.move(away, lastBlock, StandardCopyOption.REPLACE_EXISTING);
    repository.store().delete(Repository.blockKey(extents.getFirst().base()));
    start.run();
    try (LocalDatabase started = new LocalDatabase(volume)) {
      assertThat(started.ids()).hasSize(4001);
    }
  }

  @Test
  void redoThatAMergeStoresAfterAPruneIsNoDamage() throws IOException {
    long lsn = database.backUp(repository).endLsn();
    database.archive(repository, AMPLE).catchUp();
    repository.write(new Segment(1, lsn - 8, lsn).key(), new byte[8]);
    assertThat(findings()).isEmpty();
    repository.write(new Segment(1, lsn, lsn + 8).key(), new byte[8]);
    assertRefused(TimelineHead.PREFIX);
  }

  @Test
  void aLostCatalogIsAnErrorUntilTheNextBackup() throws IOException {
    database.backUp(repository);
    database.insert(1, 1);
    database.archive(repository, AMPLE).catchUp();
    Directories.delete(target.resolve("redo"));
    Directories.delete(target.resolve("timelines"));
    Files.delete(target.resolve(TargetFiles.CATALOG));
    Files.delete(target.resolve(TargetFiles.CATALOG_FLAG));
    assertRefused(TargetFiles.CATALOG);
    assertThat(findings()).singleElement().asString().contains("0.4", "`polarj backup create`");

    database.backUp(repository);
    assertThat(findings()).isEmpty();
    assertThat(description()).anyMatch(line -> line.endsWith("is intact"));
  }

  @Test
  void theParserOfOlderReleasesIgnoresTheMarkOfAManifest() throws IOException {
    Manifest backup = database.backUp(repository);
    assertThat(repository.hasCatalogMark(backup.key())).isTrue();
    assertThat(new ObjectMapper().readValue(repository.read(backup.key()), Manifest.class))
        .isEqualTo(backup);
  }

  @Test
  void aTargetOfAnOlderReleaseIsNotCalledIntactAndStillNeedsAHeadForItsRedo() throws IOException {
    database.archive(repository, AMPLE).catchUp();
    Manifest backup = database.backUp(repository);
    database.insert(1, 1);
    database.archive(repository, AMPLE).catchUp();
    Files.delete(target.resolve(TargetFiles.CATALOG));
    Files.delete(target.resolve(TargetFiles.CATALOG_FLAG));
    repository.writeJson(backup.key(), backup); // Without the mark.
    assertThat(findings()).isEmpty();
    assertThat(ids(LATEST)).containsExactly(1L);
    assertThat(String.join("\n", description()))
        .contains("present are undamaged", "complete cannot be known", "the target reaches")
        .doesNotContain("intact");

    Directories.delete(target.resolve("timelines"));
    for (Segment segment : Segment.list(repository).reversed()) {
      assertRefused("timelines/");
      repository.store().delete(segment.key());
    }
    assertThat(String.join("\n", description()))
        .contains("(LSN " + backup.endLsn() + "), and has no redo after");
  }

  @Test
  void redoPastTheHeadIsRestoredWithAWarning() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    archive.catchUp();
    String head = repository.store().list(TimelineHead.PREFIX).getFirst();
    byte[] olderHead = repository.store().get(head).orElseThrow();
    database.insert(1, 1);
    archive.catchUp();
    assertThat(description()).noneMatch(line -> line.startsWith("warning"));
    repository.store().put(head, olderHead);
    assertThat(description()).anyMatch(line -> line.matches("warning: .* redo past .*"));
    assertThat(ids(LATEST)).containsExactly(1L);
  }

  @Test
  void aLostBackupIsReportedUntilItExpiresOrIsAccepted() throws IOException {
    database.backUp(repository);
    database.insert(1, 1);
    String lost = database.backUp(repository).key();
    repository.store().delete(lost);
    assertRefused(lost);
    assertThatThrownBy(() -> new Retention(1, 0).prune(repository, ACCESS, false, false))
        .hasMessageContainingAll(lost, "nothing was pruned");

    String newer = database.backUp(repository).key();
    assertThat(findings()).singleElement().asString().contains(lost);
    assertThat(ids(LATEST)).containsExactly(1L);
    new Retention(1, System.currentTimeMillis()).prune(repository, ACCESS, false, true);
    assertThat(findings()).isEmpty();

    repository.store().delete(newer);
    database.backUp(repository, true);
    assertThat(findings()).isEmpty();
  }

  private List<String> description() throws IOException {
    return new Reach(new Inventory(repository), List.of()).describeVerified();
  }

  @Test
  void aRestoreHasTheChangesThatWereBufferedAtItsPoint() throws IOException {
    database.config = database.config.withBufferPoolBytes(1 << 20).withChangeBufferBytes(8 << 20);
    database.insert(0, 3000);
    List<IndexColumn> noise = List.of(new IndexColumn(1, 500));
    database.engine().createIndex("s", "t", new IndexDef(0, "noise", false, false, noise), 60);
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    PrimaryEngine engine = database.engine();
    assertThat(engine.diagnostics().check()).isEmpty(); // Each leaf passes through the buffer pool.
    long point =
        engine
            .diagnostics()
            .changeBuffer()
            .paused(() -> {
              long lsn = database.insert(3000, 10);
              assertThat(engine.status().counters().get("Polarj_change_buffer_leaves"))
                  .isPositive();
              return lsn;
            });
    engine.diagnostics().changeBuffer().mergeAll();
    database.insert(4000, 10);
    archive.catchUp();

    try (LocalDatabase restored = restore(plan(new RestorePoint.Lsn(point)))) {
      restored.engine().diagnostics().changeBuffer().mergeAll();
      assertThat(restored.engine().status().counters().get("Polarj_change_buffer_merges"))
          .isPositive();
      assertThat(restored.engine().diagnostics().check()).isEmpty();
      assertThat(restored.ids()).hasSize(3010);
    }
  }

  @Test
  void pointsBeforeAndAfterTheUndoFileShrankAreRestored() throws IOException {
    database.insert(0, 1);
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    PrimaryEngine engine = database.engine();
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, false);
    Table table = engine.openTableToWrite(transaction, "s", "t");
    for (int i = 0; i < 6000; i++) {
      byte[] value = new byte[1000];
      Arrays.fill(value, (byte) i);
      Row row =
          table.get(transaction, table.def().primary(), new Object[] {0L}, ReadMode.FOR_UPDATE);
      table.update(transaction, row, new Object[] {0L, value});
    }
    long whileLarge = database.insert(1, 1);
    Path undo = root.resolve("source" + Tablespaces.path(Tablespaces.UNDO));
    long large = Files.size(undo);
    transaction.rollback();
    engine.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    engine.diagnostics().purgeNow();
    engine.kernel().flushAndCheckpoint();
    archive.catchUp();
    engine.kernel().spaceMaintenance().run();
    assertThat(Files.size(undo)).isLessThan(large / 2);
    database.insert(2, 1);
    archive.catchUp();
    assertThat(ids(new RestorePoint.Lsn(whileLarge))).containsExactly(0L, 1L);
    assertThat(ids(LATEST)).containsExactly(0L, 1L, 2L);

    Manifest afterwards = database.backUp(repository);
    try (LocalDatabase restored =
        restore(RestorePlan.of(new Inventory(repository), afterwards.id()))) {
      assertThat(restored.ids()).containsExactly(0L, 1L, 2L);
    }
  }

  @Test
  void aRestoreStopsExactlyAtItsPoint() throws IOException {
    Manifest backup = database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    database.insert(1, 1);
    long second = database.insert(2, 2);
    RestorePoint beforeDrop = now();
    database.engine().dropTable("s", "t", 60);
    archive.catchUp();

    assertThat(ids(new RestorePoint.Lsn(second - 1))).containsExactly(1L);
    assertThat(ids(new RestorePoint.Lsn(second))).containsExactly(1L, 2L, 3L);
    assertThat(ids(beforeDrop)).hasSize(3);
    SchemaChange drop = SchemaChange.find(new Inventory(repository)).getLast();
    assertThat(drop.objects()).containsExactly("s.t");
    assertThat(ids(new RestorePoint.Lsn(drop.lsnBefore()))).hasSize(3);
    try (LocalDatabase dropped = restore(plan(new RestorePoint.Time(drop.millis())))) {
      assertThat(dropped.engine().catalog().tables("s")).isEmpty();
    }
    assertThatThrownBy(() -> plan(new RestorePoint.Lsn(backup.endLsn() - 1)))
        .hasMessageContaining("earliest");
    assertThatThrownBy(() -> plan(new RestorePoint.Time(0))).hasMessageContaining("earliest");
    assertThatThrownBy(() -> plan(new RestorePoint.Time(Long.MAX_VALUE)))
        .hasMessageContaining("after the end");
  }

  @Test
  void unarchivedRedoSurvivesCheckpointsAndACrash() throws IOException {
    database.backUp(repository);
    database.archive(repository, AMPLE).catchUp();
    database.insert(0, 2500);
    RestorePoint beforeCrash = now();
    database.engine().kernel().flushAndCheckpoint();
    database.crash();
    RedoArchive successor = database.archive(repository, AMPLE);
    database.insert(-1, 1);
    database.engine().kernel().flushAndCheckpoint();
    successor.catchUp();
    assertThat(ids(beforeCrash)).hasSize(2500);
    assertThat(ids(LATEST)).hasSize(2501);
  }

  @Test
  void aBacklogPastTheLimitIsAGapUntilTheNextBackup() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, 4096);
    archive.catchUp();
    database.insert(0, 2500);
    database.engine().kernel().flushAndCheckpoint();
    archive.catchUp();
    assertThat(archive.gapEndLsn()).isPositive();
    assertRefused("never archived");
    database.backUp(repository);
    assertThat(findings()).isEmpty();
  }

  @Test
  void aTargetThatIsNotMountedIsNeverCreatedAgain() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    archive.catchUp();
    Path away = Files.move(target, root.resolve("away"));
    database.insert(1, 1);

    assertThatThrownBy(archive::catchUp).isInstanceOf(MissingTargetException.class);
    assertThatThrownBy(() -> database.backUp(repository)).hasMessageContaining("--init");
    RedoArchive successor = database.archive(repository, AMPLE);
    assertThatThrownBy(successor::catchUp).isInstanceOf(MissingTargetException.class);
    assertThat(target).doesNotExist();
    Files.createDirectory(target); // The target is the mount point itself.
    assertThatThrownBy(() -> repository.write("redo/x", new byte[1]))
        .isInstanceOf(MissingTargetException.class);
    assertThat(target).isEmptyDirectory();

    Files.move(away, target, StandardCopyOption.REPLACE_EXISTING);
    successor.catchUp();
    assertThat(ids(LATEST)).containsExactly(1L);
  }

  @Test
  void anEmptiedTargetIsUsedAgainAfterABackupWithInit() throws IOException {
    database.archive(repository, AMPLE).catchUp();
    Directories.delete(target);

    database.backUp(repository, true);
    database.insert(1, 1);
    database.archive(repository, AMPLE).catchUp();

    assertThat(ids(LATEST)).containsExactly(1L);
  }

  @Test
  void aLostSegmentEndsTheWindowUntilTheAuditUploadsItAgain() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    List<Long> ends = new ArrayList<>();
    for (int id = 0; id < 4; id++) {
      now();
      database.insert(id, 1);
      archive.catchUp();
      ends.add(archive.archivedLsn());
    }
    repository.store().delete(Segment.list(repository).reversed().get(1).key());

    for (Inventory inventory : List.of(new Inventory(repository), Inventory.ofRanges(repository))) {
      Inventory.Window window = inventory.windows().getLast();
      assertThat(window.toLsn()).isEqualTo(ends.get(1));
      assertThat(ids(new RestorePoint.Lsn(window.toLsn()))).containsExactly(0L, 1L);
      assertThat(ids(new RestorePoint.Time(window.toMillis()))).containsExactly(0L);
      assertThat(inventory.problems()).singleElement().asString().contains("is missing");
    }

    archive.audit();
    assertThat(archive.gapEndLsn()).isZero();
    assertThat(ids(LATEST)).hasSize(4);
  }

  @Test
  void aTargetThatWentBackToAnOlderCopyIsFilledAgain() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    archive.catchUp();
    String head = repository.store().list(TimelineHead.PREFIX).getFirst();
    byte[] olderHead = repository.store().get(head).orElseThrow();
    database.insert(1, 1);
    archive.catchUp();
    repository.store().put(head, olderHead);
    repository.store().delete(Segment.list(repository).getLast().key());

    database.insert(2, 1);
    archive.catchUp();

    assertThat(ids(LATEST)).containsExactly(1L, 2L);
  }

  @Test
  void anInterruptedRestoreDownloadsOnlyWhatItLacks() throws IOException {
    database.insert(0, 4000);
    List<Extent> extents =
        Contents.read(repository, database.backUp(repository)).allExtents(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    long early = database.insert(4000, 1);
    for (int batch = 0; batch < 3; batch++) {
      database.insert(5000 + batch * 2500L, 2500);
      archive.catchUp();
    }
    String lastBlock = Repository.blockKey(extents.getLast().base());
    String firstBlock = Repository.blockKey(extents.getFirst().base());
    String lastSegment = Segment.list(repository).getLast().key();
    String firstSegment = Segment.list(repository).getFirst().key();
    RestoredFiles resumed = new RestoredFiles(root.resolve("resumed"));
    RestoredFiles rewound = new RestoredFiles(root.resolve("rewound"));

    assertThatThrownBy(() -> restoreWithout(resumed, lastBlock)).hasMessageContaining(lastBlock);
    assertThatThrownBy(() -> restoreWithout(resumed, firstBlock, lastSegment))
        .hasMessageContaining(lastSegment);
    restoreWithout(resumed, firstBlock, lastBlock, firstSegment);
    try (LocalDatabase restored = new LocalDatabase(resumed)) {
      assertThat(restored.ids()).hasSize(11_501);
    }

    assertThatThrownBy(() -> restoreWithout(rewound, lastSegment))
        .hasMessageContaining(lastSegment);
    finishRestore(rewound, plan(new RestorePoint.Lsn(early)));
    try (LocalDatabase restored = new LocalDatabase(rewound)) {
      assertThat(restored.ids()).hasSize(4001);
    }
  }

  /** Restores the latest state while the objects cannot be read. */
  private void restoreWithout(RestoredFiles restored, String... keys) throws IOException {
    RestorePlan plan = plan(LATEST);
    for (String key : keys) {
      Files.move(target.resolve(key), target.resolve(key + ".away"));
    }
    try {
      finishRestore(restored, plan);
    } finally {
      for (String key : keys) {
        Files.move(target.resolve(key + ".away"), target.resolve(key));
      }
    }
  }

  @Test
  void aRestoredFilesForksTheArchiveWithoutHidingTheOriginal() throws IOException {
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    long fork = database.insert(1, 1);
    RestorePoint secondLsn = new RestorePoint.Lsn(database.insert(2, 1));
    RestorePoint secondTime = now();
    archive.catchUp();
    String original = new Inventory(repository).windows().getLast().timeline();
    try (LocalDatabase restored = restore(plan(new RestorePoint.Lsn(fork)))) {
      restored.insert(10, 100);
      restored.archive(repository, AMPLE).catchUp();
    }
    assertThat(findings()).isEmpty();
    assertThat(ids(LATEST)).hasSize(101).doesNotContain(2L);
    assertThat(ids(secondTime)).containsExactly(1L, 2L);
    assertThatThrownBy(() -> plan(secondLsn)).hasMessageContainingAll("--timeline", original);
    try (LocalDatabase chosen =
        restore(
            RestorePlan.of(
                new Inventory(repository), secondLsn, Optional.empty(), Optional.of(original)))) {
      assertThat(chosen.ids()).containsExactly(1L, 2L);
    }
  }

  @Test
  void aPruneKeepsTheBackupThatARestoredFilesDependsOn() throws IOException {
    Manifest obsolete = database.backUp(repository);
    database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    long fork = database.insert(1, 1);
    database.insert(2, 500);
    archive.catchUp();
    database.backUp(repository);
    try (LocalDatabase restored = restore(plan(new RestorePoint.Lsn(fork)))) {
      restored.insert(1000, 2);
      restored.archive(repository, AMPLE).catchUp();
      Retention newest = new Retention(1, System.currentTimeMillis());
      assertThat(newest.prune(repository, ACCESS, false, true).backups())
          .containsExactly(obsolete.id());
      assertThat(ids(LATEST)).containsExactly(1L, 1000L, 1001L);

      restored.backUp(repository);
      Retention later = new Retention(1, System.currentTimeMillis());
      assertThat(later.prune(repository, ACCESS, false, true).backups()).hasSize(2);
    }
    assertThat(findings()).isEmpty();
  }

  @Test
  void aPruneRefusesIfTheBaseOrTheHeadOfARestoredClusterIsLost() throws IOException {
    Manifest base = database.backUp(repository);
    RedoArchive archive = database.archive(repository, AMPLE);
    long fork = database.insert(1, 1);
    database.insert(2, 1);
    archive.catchUp();
    database.backUp(repository);
    try (LocalDatabase restored = restore(plan(new RestorePoint.Lsn(fork)))) {
      restored.insert(3, 1); // Without durable redo of its own, it is a prefix of the old history.
      restored.archive(repository, AMPLE).catchUp();
    }
    for (String key : List.of(base.key(), plan(LATEST).head().key())) {
      Path away = Files.move(target.resolve(key), root.resolve("away"));
      assertThatThrownBy(() ->
              new Retention(1, System.currentTimeMillis()).prune(repository, ACCESS, false, true))
          .hasMessageContainingAll(key, "nothing was pruned");
      Files.move(away, target.resolve(key));
    }
    assertThat(ids(LATEST)).containsExactly(1L, 3L);
  }

  @Test
  void aPruneKeepsOlderBackupsIfTheNewestIsDamaged() throws IOException {
    Manifest older = database.backUp(repository);
    database.insert(0, 200);
    List<Extent> own =
        Contents.read(repository, database.backUp(repository)).allExtents(repository);
    own.removeAll(Contents.read(repository, older).allExtents(repository));
    String damaged = Repository.blockKey(own.getLast().base());
    repository.store().put(damaged, new byte[100]);
    assertThatThrownBy(() ->
            new Retention(1, System.currentTimeMillis()).prune(repository, ACCESS, false, true))
        .hasMessageContainingAll(damaged, "nothing was pruned");
    assertThat(new Inventory(repository).backups()).hasSize(2);
  }

  @Test
  void aCrashInTheMiddleOfABacklogLeavesNoGap() throws IOException {
    database.backUp(repository);
    AtomicInteger writesLeft = new AtomicInteger(Integer.MAX_VALUE);
    RedoArchive archive =
        database.archive(new Repository(new FailingStore(repository.store(), writesLeft)), AMPLE);
    archive.catchUp();
    for (int batch = 0; batch < 6; batch++) {
      database.insert(batch * 2500L, 2500);
    }
    writesLeft.set(2);
    assertThatThrownBy(archive::catchUp).hasMessage("disk full");
    database.engine().kernel().flushAndCheckpoint();
    database.crash();
    RedoArchive successor = database.archive(repository, AMPLE);
    successor.catchUp();
    assertThat(successor.gapEndLsn()).isZero();
    assertThat(findings()).isEmpty();
    assertThat(Inventory.ofRanges(repository).windows())
        .hasSize(1)
        .isEqualTo(new Inventory(repository).windows());
  }

  @Test
  void aTargetServesOneDatabaseAndOneOperationAtATime() throws IOException {
    database.backUp(repository);
    try (LocalDatabase other = new LocalDatabase(root.resolve("other"))) {
      assertThatThrownBy(() -> other.backUp(repository)).hasMessageContaining("another database");
    }
    try (RepositoryLock _ = RepositoryLock.acquire(repository, "backup")) {
      assertThatThrownBy(() -> new Retention(1, 0).prune(repository, ACCESS, false, true))
          .hasMessageContaining("in use by a backup");
    }
  }

  @Test
  void timesAreReadInCommonNotations() {
    ZoneId zone = ZoneId.of("Europe/Berlin");
    for (String text :
        List.of(
            "2030-01-31 14:05",
            "2030-01-31T13:05:00Z",
            "2030-01-31 13:05:00.000400 UTC",
            "2030-01-31 15:05:00 +0200",
            "2030-01-31 08:05:00-05",
            "2030-01-31T14:05:00,0+01:00")) {
      assertThat(RestorePoint.parse(text, zone))
          .as(text)
          .isEqualTo(new RestorePoint.Time(Instant.parse("2030-01-31T13:05:00Z").toEpochMilli()));
    }
    assertThatThrownBy(() -> RestorePoint.parse("2030-02-30 10:00", zone))
        .hasMessageContaining("is not an LSN");
  }

  /** Returns once the clock has passed the returned time. */
  private static RestorePoint now() {
    long millis = System.currentTimeMillis();
    await().atMost(1, MINUTES).until(() -> System.currentTimeMillis() > millis);
    return new RestorePoint.Time(millis);
  }

  private List<String> findings() throws IOException {
    return Verification.run(new Inventory(repository), ACCESS, _ -> {});
  }

  private RestorePlan plan(RestorePoint point) throws IOException {
    return RestorePlan.of(new Inventory(repository), point, Optional.empty(), Optional.empty());
  }

  private static void finishRestore(RestoredFiles files, RestorePlan plan) throws IOException {
    files.restore(plan, new ColdRestore.Options(ACCESS, Optional.empty(), false), _ -> {});
    files.finish();
  }

  private LocalDatabase restore(RestorePlan plan) throws IOException {
    RestoredFiles restored = new RestoredFiles(Files.createTempDirectory(root, "restored"));
    finishRestore(restored, plan);
    return new LocalDatabase(restored);
  }

  private List<Long> ids(RestorePoint point) throws IOException {
    try (LocalDatabase restored = restore(plan(point))) {
      return restored.ids();
    }
  }
}
