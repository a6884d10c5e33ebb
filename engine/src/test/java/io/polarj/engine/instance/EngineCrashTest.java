package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.row;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.pfs.file.OpenMode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The power fails at a random write or sync (E2, E5). Afterwards every acknowledged commit is
 * present, no transaction is partly applied, and every index agrees with its table.
 */
@Tag("slow")
class EngineCrashTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final long KEYS = 40;

  /** The table's allowed states: after the last acknowledged commit, or after the next one. */
  private record Outcome(
      NavigableMap<Long, Long> acknowledged, NavigableMap<Long, Long> attempted) {}

  @Test
  void recoveryFindsExactlyTheCommittedTransactions() throws Exception {
    for (long seed = 1; seed <= Long.getLong("polarj.seeds", 12); seed++) {
      Random random = new Random(seed);
      FaultyFileSystem fileSystem = new FaultyFileSystem();
      PrimaryEngine first = StoredDatabase.create(fileSystem, CONFIG);
      Fixture.createTable(first);
      first.close();
      Outcome outcome = new Outcome(new TreeMap<>(), new TreeMap<>());
      for (int run = 0; run < 3; run++) {
        outcome = runUntilPowerFails(fileSystem, random, outcome.acknowledged());
        fileSystem = fileSystem.afterPowerLoss(random);
        outcome = verify(fileSystem, outcome, "seed " + seed + " run " + run);
      }
    }
  }

  private Outcome runUntilPowerFails(
      FaultyFileSystem fileSystem, Random random, NavigableMap<Long, Long> start) {
    NavigableMap<Long, Long> acknowledged = new TreeMap<>(start);
    NavigableMap<Long, Long> attempted = new TreeMap<>(start);
    fileSystem.failAt(fileSystem.changes() + 1 + random.nextInt(random.nextBoolean() ? 60 : 600));
    PrimaryEngine engine = null;
    try {
      engine = StoredDatabase.open(fileSystem, CONFIG);
      Transaction idle = begin(engine);
      for (int i = 0; i < 150; i++) {
        if (i % 10 == 0) {
          // A transaction that never ends, on keys of its own.
          open(engine, idle).insert(idle, row(1000 + i, (long) i, "idle" + i));
        }
        NavigableMap<Long, Long> next = new TreeMap<>(acknowledged);
        Transaction transaction = begin(engine);
        work(engine, transaction, random, next);
        if (random.nextInt(5) == 0) {
          transaction.rollback();
          continue;
        }
        attempted = next;
        transaction.commit();
        acknowledged = next;
        if (random.nextInt(40) == 0) {
          engine.kernel().checkpointer().take();
        }
      }
    } catch (EngineException.StorageFailure e) {
      // The power has failed.
    } finally {
      if (engine != null) {
        engine.abandon();
      }
    }
    return new Outcome(acknowledged, attempted);
  }

  private void work(
      PrimaryEngine engine,
      Transaction transaction,
      Random random,
      NavigableMap<Long, Long> state) {
    Table table = open(engine, transaction);
    for (int i = 0; i < 1 + random.nextInt(4); i++) {
      if (random.nextInt(4) == 0) {
        Savepoint savepoint = transaction.savepoint();
        change(table, transaction, random, new TreeMap<>(state));
        transaction.rollbackTo(savepoint);
      } else {
        change(table, transaction, random, state);
      }
    }
  }

  private void change(
      Table table, Transaction transaction, Random random, NavigableMap<Long, Long> state) {
    long key = random.nextLong(KEYS);
    long value = random.nextLong(1000);
    Row current =
        table.get(transaction, table.def().primary(), new Object[] {key}, ReadMode.FOR_UPDATE);
    assertThat(current == null).isEqualTo(!state.containsKey(key));
    // Occasionally long enough to overflow in the undo log and in the tree.
    String unique = key + "/" + "u".repeat(random.nextInt(20) == 0 ? 900 : 3);
    if (current == null) {
      table.insert(transaction, row(key, value, unique));
      state.put(key, value);
    } else if (random.nextBoolean()) {
      table.update(transaction, current, row(key, value, unique));
      state.put(key, value);
    } else {
      table.delete(transaction, current);
      state.remove(key);
    }
  }

  private Outcome verify(FaultyFileSystem fileSystem, Outcome outcome, String where) {
    PrimaryEngine engine = StoredDatabase.open(fileSystem, CONFIG);
    try {
      // The engine serves queries immediately, while losers are rolled back.
      NavigableMap<Long, Long> beforeRollback = contents(engine, 0);
      engine.diagnostics().awaitRollbackOfLosers();
      NavigableMap<Long, Long> found = contents(engine, 0);
      assertThat(beforeRollback).as(where).isEqualTo(found);
      assertThat(List.of(outcome.acknowledged(), outcome.attempted())).as(where).contains(found);
      assertThat(contents(engine, 1)).as(where).isEqualTo(found);
      assertThat(engine.diagnostics().check()).as(where).isEmpty();
      engine.diagnostics().purgeNow();
      assertThat(engine.diagnostics().check()).as(where + " purged").isEmpty();
      assertThat(engine.transactions().segments().historyLength()).as(where).isZero();
      return new Outcome(found, found);
    } finally {
      engine.close();
    }
  }

  @Test
  void lockingReadOfADeletedRowCommitsOnlyAfterTheDeletionIsDurable() {
    requireWaitForTheDeletion((engine, reader) -> {
      assertThat(Fixture.lockedIds(engine, reader, 0)).isEmpty();
      return reader::commit;
    });
  }

  /** Otherwise the holder's first read would miss a commit that its second one sees. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTableIsLockedOnlyAfterItsLastWriterIsDurable(boolean write) {
    requireWaitForTheDeletion(
        (engine, holder) -> () -> engine.lockTable(holder, SCHEMA, TABLE, write));
  }

  /**
   * The prepared action must fail with a commit that has released its locks, but is never durable.
   */
  private static void requireWaitForTheDeletion(
      BiFunction<PrimaryEngine, Transaction, Runnable> prepare) {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG);
    Fixture.createTable(engine);
    Fixture.run(engine, t -> Fixture.insert(engine, t, 1, 10L, "u1"));
    Transaction deleter = begin(engine);
    Fixture.delete(engine, deleter, 1);
    CompletableFuture<Void> power = new CompletableFuture<>();
    fileSystem.observe((path, _, _) -> {
      if (path.startsWith("/redo/")) {
        power.join();
      }
    });
    CompletableFuture<Void> deletion = Fixture.later(deleter::commit);
    Awaitility.await()
        .atMost(1, MINUTES)
        .until(() -> !engine.transactions().table().running(deleter.id()));
    CompletableFuture<Void> answer = Fixture.later(prepare.apply(engine, begin(engine)));
    fileSystem.failAt(fileSystem.changes() + 1);
    power.complete(null);
    assertThatThrownBy(deletion::join).hasCauseInstanceOf(EngineException.StorageFailure.class);
    assertThatThrownBy(answer::join).hasCauseInstanceOf(EngineException.StorageFailure.class);
    engine.abandon();
  }

  private static NavigableMap<Long, Long> contents(PrimaryEngine engine, int index) {
    Transaction transaction = begin(engine);
    Table table = engine.openTable(transaction, SCHEMA, TABLE);
    NavigableMap<Long, Long> contents = new TreeMap<>();
    try (RowCursor cursor =
        table.scan(
            transaction,
            table.def().indexes().get(index),
            KeyRange.ALL,
            false,
            false,
            ReadMode.SNAPSHOT)) {
      for (Row row = cursor.next(); row != null; row = cursor.next()) {
        contents.put(row.getLong(0), row.getLong(1));
      }
    }
    transaction.commit();
    return contents;
  }

  @Test
  void ddlIsAtomic() throws Exception {
    for (long seed = 1; seed <= Long.getLong("polarj.seeds", 8); seed++) {
      Random random = new Random(seed);
      FaultyFileSystem fileSystem = new FaultyFileSystem();
      StoredDatabase.create(fileSystem, CONFIG).close();
      List<String> done = new ArrayList<>();
      PrimaryEngine engine = StoredDatabase.open(fileSystem, CONFIG);
      fileSystem.failAt(fileSystem.changes() + 1 + random.nextInt(120));
      try {
        engine.createSchema(SCHEMA);
        for (int i = 0; i < 6; i++) {
          engine.createTable(Fixture.table("t" + i));
          done.add("t" + i);
          if (i % 2 == 1) {
            engine.dropTable(SCHEMA, "t" + (i - 1), 1);
            done.remove("t" + (i - 1));
            engine.truncateTable(SCHEMA, "t" + i, 1);
          }
        }
      } catch (EngineException.StorageFailure e) {
        // The power has failed.
      } finally {
        engine.abandon();
      }
      fileSystem = fileSystem.afterPowerLoss(random);
      PrimaryEngine after = StoredDatabase.open(fileSystem, CONFIG);
      List<String> found = after.catalog().tables(SCHEMA).stream().map(t -> t.name()).toList();
      if (found.size() == done.size()) {
        assertThat(found).as("seed %d", seed).isEqualTo(done);
      } else {
        // The last statement may have committed unacknowledged, adding or dropping one table.
        assertThat(Math.abs(found.size() - done.size())).as("seed %d", seed).isEqualTo(1);
      }
      assertThat(after.diagnostics().check()).as("seed %d", seed).isEmpty();
      after.close();
    }
  }

  @Test
  void schemaIsDroppedWithAllItsTablesOrNotAtAll() throws Exception {
    int dropped = 0;
    for (long seed = 1; seed <= 16; seed++) {
      Random random = new Random(seed * 1_000_003);
      FaultyFileSystem fileSystem = new FaultyFileSystem();
      PrimaryEngine first = StoredDatabase.create(fileSystem, CONFIG);
      Fixture.createTable(first);
      first.createTable(Fixture.table("second"));
      first.createTable(Fixture.table("third"));
      first.close();
      PrimaryEngine engine = StoredDatabase.open(fileSystem, CONFIG);
      fileSystem.failAt(fileSystem.changes() + 1 + seed / 2);
      try {
        engine.dropSchema(SCHEMA, 1);
      } catch (EngineException.StorageFailure e) {
        // The power has failed.
      } finally {
        engine.abandon();
      }
      PrimaryEngine after = StoredDatabase.open(fileSystem.afterPowerLoss(random), CONFIG);
      if (after.catalog().schemaExists(SCHEMA)) {
        assertThat(after.catalog().tables(SCHEMA)).as("seed %d", seed).hasSize(3);
      } else {
        dropped++;
        after.createSchema(SCHEMA);
        assertThat(after.catalog().tables(SCHEMA)).as("seed %d", seed).isEmpty();
        after.createTable(Fixture.table(TABLE));
      }
      assertThat(after.diagnostics().check()).as("seed %d", seed).isEmpty();
      after.close();
    }
    assertThat(dropped).isBetween(1, 15);
  }

  @Test
  void rebuiltTableIsTheOldOneOrTheNewOne() throws Exception {
    TableDef old = Fixture.table(TABLE);
    List<ColumnDef> columns = new ArrayList<>(old.columns());
    columns.set(1, ColumnDef.of("n", ColumnType.of(TypeKind.BIGINT), false));
    List<IndexDef> indexes = new ArrayList<>(old.indexes());
    indexes.set(0, new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(1, 0))));
    TableDef byN = new TableDef(0, 0, SCHEMA, TABLE, columns, indexes, old.options());
    int rebuilt = 0;
    long changes = 0;
    for (int place = 12; place >= 0; place--) {
      FaultyFileSystem fileSystem = new FaultyFileSystem();
      PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG);
      Fixture.createTable(engine);
      Fixture.run(
          engine,
          transaction -> {
            for (long i = 0; i < 300; i++) {
              Fixture.insert(engine, transaction, i, 300 - i, i + "u".repeat(500));
            }
          });
      long before = fileSystem.changes();
      if (place < 12) {
        fileSystem.failAt(before + 1 + changes * place / 12);
      }
      boolean returned = false;
      try {
        engine.rebuildTable(SCHEMA, TABLE, byN, row -> row, 1);
        returned = true;
        changes = Math.max(changes, fileSystem.changes() - before);
      } catch (EngineException.StorageFailure e) {
        // The power has failed.
      } finally {
        engine.abandon();
      }
      PrimaryEngine after =
          StoredDatabase.open(fileSystem.afterPowerLoss(new Random(place)), CONFIG);
      int key = after.catalog().table(SCHEMA, TABLE).primary().columns().get(0).column();
      assertThat(key).as("place %d", place).isBetween(returned ? 1 : 0, 1);
      rebuilt += key;
      assertThat(contents(after, 0)).as("place %d", place).hasSize(300).containsEntry(7L, 293L);
      assertThat(contents(after, 1)).as("place %d", place).hasSize(300);
      assertThat(after.diagnostics().check()).as("place %d", place).isEmpty();
      after.close();
    }
    assertThat(rebuilt).isBetween(1, 12);
  }

  @Test
  void tableCanBeCreatedAfterACrashLeftAnOrphanFileWithAnUnreservedId() throws Exception {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    StoredDatabase.create(fileSystem, CONFIG).close();
    String file = Tablespaces.path((int) Dictionary.FIRST_ID);
    fileSystem.open(file, Set.of(OpenMode.WRITE, OpenMode.CREATE)).close();
    PrimaryEngine engine = StoredDatabase.open(fileSystem, CONFIG);
    assertThat(fileSystem.exists(file)).isFalse();
    Fixture.createTable(engine);
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  @Test
  void interruptedSchemaDropIsCompletedAtTheNextStart() throws Exception {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    PrimaryEngine first = StoredDatabase.create(fileSystem, CONFIG);
    Fixture.createTable(first);
    first.createTable(Fixture.table("second"));
    // Write only the row that commits the drop.
    long lsn = first.dictionary().tree().put(("X" + SCHEMA).getBytes(UTF_8), new byte[0]);
    first.kernel().redo().waitDurable(lsn);
    first.abandon();
    PrimaryEngine again = StoredDatabase.open(fileSystem.afterPowerLoss(new Random(1)), CONFIG);
    assertThat(again.catalog().schemaExists(SCHEMA)).isFalse();
    Fixture.createTable(again);
    assertThat(again.catalog().tables(SCHEMA)).hasSize(1);
    assertThat(again.diagnostics().check()).isEmpty();
    again.close();
  }

  @Test
  void interruptedDatabaseCreationIsRepeated() throws Exception {
    boolean interrupted = true;
    for (int place = 1; interrupted; place++) {
      FaultyFileSystem fileSystem = new FaultyFileSystem();
      fileSystem.failAt(place);
      try {
        StoredDatabase.create(fileSystem, CONFIG).abandon();
        interrupted = false;
      } catch (EngineException.StorageFailure e) {
        // The power has failed.
      }
      FaultyFileSystem after = fileSystem.afterPowerLoss(new Random(place));
      PrimaryEngine engine =
          StoredDatabase.exists(after)
              ? StoredDatabase.open(after, CONFIG)
              : StoredDatabase.create(after, CONFIG);
      Fixture.createTable(engine);
      assertThat(engine.diagnostics().check()).as("place %d", place).isEmpty();
      engine.close();
    }
  }

  @Test
  void damagedDatabaseIsNeverMistakenForAnUnfinishedOne() throws Exception {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    StoredDatabase.create(fileSystem, CONFIG).close();
    String dictionary = Tablespaces.path(Tablespaces.DICTIONARY);
    fileSystem.rename(dictionary, "/lost");
    assertThat(StoredDatabase.exists(fileSystem)).isTrue();
    fileSystem.rename("/lost", dictionary);
    fileSystem.unlink(CheckpointFile.PATH);
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> StoredDatabase.create(fileSystem, CONFIG))
          .isInstanceOf(EngineException.AlreadyExists.class);
    }
    assertThat(fileSystem.exists(dictionary)).isTrue();
  }
}
