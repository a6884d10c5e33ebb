package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.Segment;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Region;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.ColdRestore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link LocalCluster#backUp} compares every extent of each backup with its snapshot. */
@Tag("heavy")
class ChangedExtentsTest {
  private static final int ROWS = 1500;
  private static final int ROW_BYTES = 3500;

  private Mounts mounts;
  private String target;
  @AutoClose private LocalCluster cluster;
  private byte version;
  private long lastClusterId = 1;

  @BeforeEach
  void create(@TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    mounts = new Mounts(root);
    target = mounts.targets.getFirst();
    cluster = LocalCluster.create(mounts, FormatLevel.NEWEST, Optional.of(target));
    ColumnType bytes =
        new ColumnType(TypeKind.VARBINARY, false, ROW_BYTES, 0, Collation.BINARY, List.of());
    cluster
        .engine()
        .createTable(
            new TableDef(
                0,
                0,
                "s",
                "t",
                List.of(
                    ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
                    ColumnDef.of("value", bytes, false)),
                List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
                Map.of()));
    write(0, ROWS);
    cluster.checkpoint();
    cluster.archive();
  }

  @Test
  void aBackupReadsTheChangedExtentsAndEqualsItsSnapshot() throws IOException {
    long dataBytes = cluster.backUp(target, false).dataBytes();
    write(700, 15);
    cluster.checkpoint();
    cluster.archive();
    assertThat(backUp()).contains("unchanged");
    assertThat(cluster.tableBytesRead.get()).isPositive().isLessThan(dataBytes / 2);

    Random random = new Random(1);
    for (int step = 0; step < 60; step++) {
      switch (random.nextInt(7)) {
        case 0, 1 -> write(random.nextInt(ROWS + 200), random.nextInt(1, 20));
        case 2 -> cluster.checkpoint();
        case 3 -> cluster.archive();
        case 4 ->
            assertThat(cluster.engine().diagnostics().check()).isEmpty(); // Evicts dirty pages.
        default -> assertThat(backUp()).contains("unchanged");
      }
    }
  }

  @Test
  void anIncrementalBackupEqualsAFullOneOfTheSameSnapshot() throws IOException {
    backUp();
    write(700, 15);
    write(ROWS, 100);
    cluster.archive();
    cluster.checkpoint();
    try (SnapshotVolume snapshot = cluster.snapshot()) {
      assertThat(contents(snapshot, target, /* full= */ false))
          .isEqualTo(contents(snapshot, mounts.targets.getLast(), /* full= */ true));
    }
  }

  /** Backs the snapshot up, and describes the extents and the redo that a restore would read. */
  private List<String> contents(SnapshotVolume snapshot, String location, boolean full)
      throws IOException {
    Repository repository = mounts.repository(location);
    List<String> output = new CopyOnWriteArrayList<>();
    Manifest backup =
        new BackupWriter(
                repository,
                DatabaseStorage.onVolume(snapshot.files()),
                KnownStores.on(snapshot.files()),
                Optional.empty(),
                new BackupWriter.Options(0, false, false, false, full),
                output::add)
            .write(System.currentTimeMillis(), Map.of());
    assertThat(output.toString().contains("unchanged")).isNotEqualTo(full);
    Contents contents = Contents.read(repository, backup);
    List<String> parts = new ArrayList<>(List.of(backup.start() + " to " + backup.endLsn()));
    for (Extent extent : contents.allExtents(repository)) {
      parts.add(extent.firstPageId() + " " + Arrays.hashCode(extent.read(repository)));
    }
    for (String block : contents.redo()) {
      parts.add("redo " + Arrays.hashCode(repository.readBlock(block)));
    }
    return parts;
  }

  @Test
  void everythingIsReadAfterAGapOrDamagedRedo() throws IOException {
    Repository repository = mounts.repository(target);
    backUp();
    archiveMoreThanTheVolumeKeeps();
    Directories.delete(Path.of(target, "redo"));
    assertThat(backUp()).contains("reading all pages", "not archived");

    archiveMoreThanTheVolumeKeeps();
    repository.store().put(Segment.list(repository).getLast().key(), new byte[100]);
    assertThat(backUp()).contains("reading all pages", "damaged");
  }

  @Test
  void aVolumeThatHasLostWritesIsTrustedOnlyWithinOneStart() throws IOException {
    BackupWriter.Options options =
        new BackupWriter.Options(0, false, false, false, false).withLostWrites(true);
    backUp();
    cluster.restart(Optional.of(target));
    cluster.checkpoint(); // Otherwise the next backup may begin at a checkpoint of the first start.
    cluster.backUp(target, options);
    assertThat(cluster.backupOutput.toString()).contains("reading all pages", "lost writes");
    cluster.backUp(target, options);
    assertThat(cluster.backupOutput.toString()).contains("unchanged");
  }

  @Test
  void theReadsAfterARestartOrAPromotionDoNotGrowWithTheTable() throws IOException {
    for (int rows : new int[] {ROWS, 4 * ROWS}) {
      write(ROWS, rows - ROWS);
      cluster.checkpoint();
      cluster.archive();
      long dataBytes = cluster.backUp(target, false).dataBytes();
      for (boolean promotion : new boolean[] {false, true}) {
        write(700, 1);
        if (promotion) {
          promote(false);
        } else {
          cluster.restart(Optional.of(target));
        }
        write(701, 1);
        archiveAndCheckpoint();
        backUp();
        assertThat(cluster.tableBytesRead.get())
            .as("of %d bytes", dataBytes)
            .isEqualTo((long) Extent.PAGES * PageLayout.PAGE_BYTES);
      }
    }
  }

  /** The other history passes the backup's LSN, and has changed other extents. */
  @Test
  void everythingIsReadIfThePreviousBackupIsFromAnotherHistory() throws IOException {
    promote(true);
    archiveMoreThanTheVolumeKeeps();
    assertThat(backUp()).contains("reading all pages", "history");
    assertThat(backUp()).contains("unchanged");
  }

  @Test
  void everyBackupOfAGeneratedHistoryRestoresToItsSource() throws IOException {
    long seed = Long.getLong("polarj.seed", System.nanoTime());
    Random random = new Random(seed);
    List<Manifest> backups = new ArrayList<>(List.of(cluster.backUp(target, false)));
    try {
      for (int round = 0; round < Integer.getInteger("polarj.backup.rounds", 6); round++) {
        boolean followable = true;
        for (int step = random.nextInt(2, 7); step > 0; step--) {
          write(random.nextInt(ROWS + 200), random.nextInt(1, 60));
          followable &= disturb(random, backups);
        }
        backups.add(cluster.backUp(target, false));
        if (followable) {
          assertThat(cluster.backupOutput.toString()).contains("unchanged");
        }
        try (LocalCluster restored = restore(backups.getLast(), Optional.empty())) {
          assertThat(rows(restored)).isEqualTo(rows(cluster));
        }
      }
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError("-Dpolarj.seed=" + seed, e);
    }
  }

  /** Returns false if the next backup may have to read every page. */
  private boolean disturb(Random random, List<Manifest> backups) throws IOException {
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> archiveAndCheckpoint();
      case 4 -> cluster.checkpoint();
      case 5, 6, 7 -> cluster.restart(Optional.of(target));
      case 8 -> {
        cluster.archive();
        cluster.engine().close();
        cluster.restart(Optional.of(target));
      }
      case 9, 10 -> promote(false);
      case 11 -> {
        promote(true);
        return false;
      }
      case 12 -> {
        archiveAndCheckpoint();
        Repository repository = mounts.repository(target);
        List<Segment> segments = Segment.list(repository);
        repository
            .store()
            .delete(
                segments
                    .get(segments.size() - 1 - random.nextInt(Math.min(3, segments.size())))
                    .key());
        return false;
      }
      case 13 -> {
        cluster.close();
        cluster = restore(backups.get(random.nextInt(backups.size())), Optional.of(target));
        return false;
      }
      default ->
          cluster.run((tables, engine) ->
              tables.rows().containsKey("u")
                  ? tables.drop(engine, "u")
                  : tables.create(engine, "u").insert(engine, "u", List.of(1L)));
    }
    return true;
  }

  /** With {@code behind}, the standby lacks a write that the newest backup has. */
  private void promote(boolean behind) throws IOException {
    LocalCluster standby = cluster.createStandby(++lastClusterId);
    write(701, 1);
    cluster.archive();
    cluster.shipTo(standby);
    if (behind) {
      write(1200, 5);
      archiveAndCheckpoint();
      backUp();
    }
    cluster.close();
    cluster = standby;
    cluster.restart(Optional.of(target));
  }

  private LocalCluster restore(Manifest backup, Optional<String> archive) throws IOException {
    Path data = Files.createTempDirectory(mounts.root, "restored");
    RestoredFiles files = new RestoredFiles(data);
    files.prepareDirect(
        RestorePlan.of(new Inventory(mounts.repository(target)), backup.id()),
        new ColdRestore.Options(mounts.access(), Optional.empty(), false),
        _ -> {});
    files.finish();
    SnapshotVolume volume = new SnapshotVolume(mounts.root);
    LocalCluster.load(mounts, files, volume.files());
    LocalCluster restored = LocalCluster.of(mounts, ++lastClusterId, volume, archive);
    if (restored.engine().catalog().table("s", "u") != null) {
      restored.tables = new ModelTables(Map.of("u", List.of(1L)));
    }
    return restored;
  }

  /** The key and a hash of each row of each table. */
  private static List<String> rows(LocalCluster source) {
    List<String> rows = new ArrayList<>();
    Transaction transaction = source.engine().begin(IsolationLevel.REPEATABLE_READ, true);
    for (TableDef def : source.engine().catalog().tables("s")) {
      Table table = source.engine().openTable(transaction, "s", def.name());
      try (RowCursor cursor =
          table.scan(transaction, def.primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
        for (Row row; (row = cursor.next()) != null; ) {
          rows.add(
              def.name() + row.getLong(0) + " " + Arrays.deepHashCode(new Object[] {row.get(1)}));
        }
      }
    }
    transaction.rollback();
    return rows;
  }

  private void archiveAndCheckpoint() throws IOException {
    cluster.archive();
    cluster.checkpoint();
  }

  @Test
  void anUnchangedExtentIsReadIfItsBlockOrItsListIsLost() throws IOException {
    Repository repository = mounts.repository(target);
    Region table =
        Contents.read(repository, cluster.backUp(target, false)).regions().lastEntry().getValue();
    String block = Repository.blockKey(table.read(repository).get(2).base());
    repository.store().delete(block);
    backUp();
    repository.verify(block);

    repository.store().put(block, new byte[100]);
    cluster.backUp(target, new BackupWriter.Options(0, true, false, false, false));
    repository.verify(block);

    repository.store().put(Repository.blockKey(table.list()), new byte[100]);
    assertThat(backUp()).contains("warning");
    assertThat(cluster.tableBytesRead).hasValue((long) table.pages() * PageLayout.PAGE_BYTES);
  }

  private void archiveMoreThanTheVolumeKeeps() throws IOException {
    write(0, 400);
    archiveAndCheckpoint();
  }

  /** Returns the output. */
  private String backUp() throws IOException {
    cluster.backUp(target, false);
    return String.join("\n", cluster.backupOutput);
  }

  /** Inserts or updates rows. */
  private void write(long firstId, int count) {
    byte[] value = new byte[ROW_BYTES];
    Arrays.fill(value, ++version);
    Transaction transaction = cluster.engine().begin(IsolationLevel.REPEATABLE_READ, false);
    Table table = cluster.engine().openTableToWrite(transaction, "s", "t");
    for (long id = firstId; id < firstId + count; id++) {
      Row row =
          table.get(transaction, table.def().primary(), new Object[] {id}, ReadMode.FOR_UPDATE);
      if (row == null) {
        table.insert(transaction, new Object[] {id, value});
      } else {
        table.update(transaction, row, new Object[] {id, value});
      }
    }
    transaction.commit();
  }
}
