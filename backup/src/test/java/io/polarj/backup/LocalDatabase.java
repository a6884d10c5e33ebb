package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.RedoArchive;
import io.polarj.backup.cold.ColdMember;
import io.polarj.backup.cold.ColdTarget;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestoredFiles;
import io.polarj.backup.store.S3Settings;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** An engine on a local directory, with one table of numbered rows. */
final class LocalDatabase implements AutoCloseable {
  private final FileSystem files;
  private final Clock clock;
  private PrimaryEngine engine;
  private Optional<ColdMember> cold = Optional.empty();

  /** Applies from the next restart on. */
  EngineConfig config = EngineConfig.small();

  LocalDatabase(Path directory) throws IOException {
    this(directory, FormatLevel.NEWEST, SystemClock.INSTANCE);
  }

  /** The clock applies from the first restart on. */
  LocalDatabase(Path directory, FormatLevel level, Clock clock) throws IOException {
    this.clock = clock;
    files = new LocalFileSystem(Files.createDirectories(directory), false);
    engine = StoredDatabase.create(files, EngineConfig.small(), level);
    engine.createSchema("s");
    engine.createTable(
        new TableDef(
            0,
            0,
            "s",
            "t",
            List.of(
                ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
                ColumnDef.of(
                    "noise",
                    new ColumnType(TypeKind.VARBINARY, false, 1000, 0, Collation.BINARY, List.of()),
                    false)),
            List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
            Map.of()));
  }

  LocalDatabase(RestoredFiles restored) throws IOException {
    this(restored.open());
  }

  LocalDatabase(FileSystem files) {
    this.files = files;
    clock = SystemClock.INSTANCE;
    engine = StoredDatabase.open(files, EngineConfig.small());
    engine.diagnostics().awaitRollbackOfLosers();
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  PrimaryEngine engine() {
    return engine;
  }

  /** Commits rows of 1,000 incompressible bytes, and returns the commit's LSN. */
  long insert(long firstId, int count) {
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, false);
    for (long id = firstId; id < firstId + count; id++) {
      engine.openTable(transaction, "s", "t").insert(transaction, new Object[] {id, noise(id)});
    }
    transaction.commit();
    return transaction.commitLsn();
  }

  private static byte[] noise(long id) {
    byte[] bytes = new byte[1000];
    new Random(id).nextBytes(bytes);
    return bytes;
  }

  /** Also checks the content of each row. */
  List<Long> ids() {
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    var table = engine.openTable(transaction, "s", "t");
    List<Long> ids = new ArrayList<>();
    try (RowCursor rows =
        table.scan(
            transaction, table.def().primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (Row row; (row = rows.next()) != null; ) {
        assertThat((byte[]) row.get(1)).isEqualTo(noise(row.getLong(0)));
        ids.add(row.getLong(0));
      }
    }
    transaction.rollback();
    return ids;
  }

  /** The files of the stopped engine stand in for a snapshot. */
  Manifest backUp(Repository repository) throws IOException {
    return backUp(repository, false);
  }

  Manifest backUp(Repository repository, boolean init) throws IOException {
    engine.close();
    try {
      return new BackupWriter(
              repository,
              DatabaseStorage.onVolume(files),
              KnownStores.on(files),
              cold,
              new BackupWriter.Options(0, true, init, false, false),
              _ -> {})
          .write(clock.wallMillis(), Map.of());
    } finally {
      reopen();
    }
  }

  /** Restarts with a cold store. */
  void useColdStore(String location) {
    ColdMember member =
        new ColdMember(
            ColdTarget.open(location, S3Settings.NONE, Encryption.OFF),
            ColdUsers.Cluster.of(1, "local"),
            KnownStores.on(files));
    member.beginAsPrimary(engine, List.of());
    cold = Optional.of(member);
    config = config.withCold(new ColdSettings(() -> member, 0));
    crash();
  }

  void crash() {
    engine.abandon();
    reopen();
  }

  /** As on a primary, all redo is held until the archive has started. */
  private void reopen() {
    engine =
        StoredDatabase.openHeld(
            DatabaseStorage.onVolume(files), config, ReplicaMemory.none(), clock);
    engine.bounds().flushBound(FlushBound.NONE);
  }

  RedoArchive archive(Repository repository, long maxHeldBytes) {
    RedoArchive archive =
        new RedoArchive(
            engine.redo(), engine::clockHistory, KnownStores.on(files), repository, maxHeldBytes);
    engine.bounds().releaseStartupRedoHold();
    return archive;
  }

  @Override
  public void close() throws IOException {
    engine.abandon();
    files.close();
  }
}
