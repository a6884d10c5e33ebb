package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Segment;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Region;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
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
  void everythingIsReadAfterAGapDamagedRedoOrARestart() throws IOException {
    Repository repository = mounts.repository(target);
    backUp();
    archiveMoreThanTheVolumeKeeps();
    Directories.delete(Path.of(target, "redo"));
    assertThat(backUp()).contains("reading all pages", "not archived");

    archiveMoreThanTheVolumeKeeps();
    repository.store().put(Segment.list(repository).getLast().key(), new byte[100]);
    assertThat(backUp()).contains("reading all pages", "damaged");

    cluster.restart(Optional.of(target));
    assertThat(backUp()).contains("reading all pages", "another start");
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
    cluster.archive();
    cluster.checkpoint();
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
