package io.polarj.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.instance.Blobs;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.TestStorage;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The command {@code CrashCampaign --seeds a..b [--minutes m] [--mode log]}. For each seed, an
 * engine loses power three times under concurrent writers, DDL and, for odd seeds, a replica with
 * readers. After each failure, the data is checked and compared with the acknowledged commits, and
 * no page may stay leaked.
 *
 * <p>Most starts use the change buffer, and the writers evict pages to feed it. Every third seed
 * also shrinks a large undo file. Two seeds in five use LSM tables, which a thread flushes and
 * compacts. The threads are real, so a seed determines the work but not the interleaving. Exits
 * with status 1 at the first finding.
 */
public final class CrashCampaign {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final int WORKERS = 3;
  private static final int RUNS = 3;
  private static final long KEYS = 60;
  private static final String SCHEMA = "c";
  private static final List<String> COUNTERS =
      List.of(
          "Polarj_change_buffer_changes",
          "Polarj_change_buffer_merged_changes",
          "Polarj_change_buffer_shadow_pages",
          "Polarj_reclaimed_pages");

  /** A worker's allowed states: after its last acknowledged commit, or after the next one. */
  private static final class Outcome<T> {
    NavigableMap<T, Long> acknowledged = new TreeMap<>();
    NavigableMap<T, Long> attempted = new TreeMap<>();
  }

  private final long seed;
  private final List<Outcome<Long>> rows = new ArrayList<>();
  private final Outcome<String> tables = new Outcome<>();
  private final Outcome<String> shape = new Outcome<>();
  private final AtomicLong commits;
  private final AtomicLong scans;
  private final Map<String, Long> totals;

  private CrashCampaign(long seed, AtomicLong commits, AtomicLong scans, Map<String, Long> totals) {
    this.totals = totals;
    this.seed = seed;
    this.commits = commits;
    this.scans = scans;
    for (int i = 0; i < WORKERS; i++) {
      rows.add(new Outcome<>());
    }
  }

  public static void main(String[] arguments) throws Exception {
    long from = 1;
    long to = Long.MAX_VALUE;
    long minutes = 5;
    TestStorage.Mode mode = TestStorage.Mode.VOLUME;
    for (int i = 0; i + 1 < arguments.length; i += 2) {
      if (arguments[i].equals("--seeds")) {
        String[] range = arguments[i + 1].split("\\.\\.", 2);
        from = Long.parseLong(range[0]);
        to = Long.parseLong(range[range.length - 1]);
        minutes = Long.MAX_VALUE / 60_000_000_000L;
      } else if (arguments[i].equals("--mode")) {
        mode = TestStorage.Mode.valueOf(arguments[i + 1].toUpperCase(Locale.ROOT));
      } else if (arguments[i].equals("--minutes")) {
        minutes = Long.parseLong(arguments[i + 1]);
      } else {
        throw new IllegalArgumentException(
            "usage: CrashCampaign --seeds a..b [--minutes m] [--mode log]");
      }
    }
    AtomicLong commits = new AtomicLong();
    AtomicLong scans = new AtomicLong();
    Map<String, Long> totals = new TreeMap<>();
    long begin = System.nanoTime();
    long seed = from;
    for (; seed <= to && System.nanoTime() - begin < minutes * 60_000_000_000L; seed++) {
      try (TestStorage storage = mode.create()) {
        new CrashCampaign(seed, commits, scans, totals).run(storage);
      } catch (Throwable e) {
        System.out.println("seed " + seed + " FAILED");
        e.printStackTrace(System.out);
        System.exit(1);
      }
    }
    totals.forEach((name, total) -> System.out.println(name + " " + total));
    System.out.printf(
        "seeds %d..%d, %d crashes, %d commits, %d replica reads, %d s: nothing found%n",
        from,
        seed - 1,
        (seed - from) * RUNS,
        commits.get(),
        scans.get(),
        (System.nanoTime() - begin) / 1_000_000_000L);
  }

  /** Runs one seed, and throws at its first finding. */
  public static void run(long seed, TestStorage storage) throws Exception {
    new CrashCampaign(seed, new AtomicLong(), new AtomicLong(), new TreeMap<>()).run(storage);
  }

  private void run(TestStorage storage) throws Exception {
    Random random = new Random(seed * 1_000_003);

    PrimaryEngine first = StoredDatabase.create(storage.writer(), CONFIG, FormatLevel.NEWEST);
    first.createSchema(SCHEMA);
    TableDef table = definition("t");
    List<IndexDef> indexes = new ArrayList<>(table.indexes());
    // Its long keys fill several leaves, so their changes can be buffered.
    indexes.add(
        new IndexDef(
            0, "wide", false, false, List.of(new IndexColumn(1, 0), new IndexColumn(2, 0))));
    shape.acknowledged = OnlineAlterations.shape(first.createTable(table.withIndexes(indexes)));
    Blobs.create(first, "long");
    first.close();
    for (int run = 0; run < RUNS; run++) {
      if (shrinksUndo()) {
        try (PrimaryEngine engine = StoredDatabase.open(storage.writer(), CONFIG)) {
          new Blobs(engine, "long").fillUndo();
        }
      }
      runUntilPowerFails(storage, random);
      storage.restart(random);
      verify(storage, config(random), "run " + run);
    }
  }

  private boolean shrinksUndo() {
    return seed % 3 == 0;
  }

  private static long undoBytes(FaultyFileSystem fileSystem) throws IOException {
    return fileSystem.stat(Tablespaces.path(Tablespaces.UNDO)).size();
  }

  private static EngineConfig config(Random random) {
    return CONFIG.withChangeBufferBytes(
        List.of(0, 16 << 10, 1 << 20, 1 << 20).get(random.nextInt(4)));
  }

  /** Adds up the counters that show what the campaign has exercised. */
  private void count(Engine engine, String role) {
    Map<String, Long> counters = engine.status().counters();
    for (String name : COUNTERS) {
      if (counters.containsKey(name)) {
        totals.merge(role + " " + name, counters.get(name), Long::sum);
      }
    }
  }

  private boolean usesLsm() {
    return seed % 5 >= 3;
  }

  private TableDef definition(String name) {
    IndexStructure structure = usesLsm() ? IndexStructure.LSM : IndexStructure.BTREE;
    return TableStorage.DEFAULT.withStructure(structure).applyTo(plainDefinition(name));
  }

  private static void reshape(PrimaryEngine engine, Random random, AtomicBoolean over) {
    for (int i = 0; i < 20 && !over.get(); i++) {
      if (random.nextInt(4) == 0) {
        engine.diagnostics().compactLsmTrees();
      } else {
        engine.diagnostics().flushMemtables();
      }
    }
  }

  private static TableDef plainDefinition(String name) {
    ColumnType bytes =
        new ColumnType(TypeKind.VARBINARY, false, 60_000, 0, Collation.BINARY, List.of());
    return new TableDef(
        0,
        0,
        SCHEMA,
        name,
        List.of(
            ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
            ColumnDef.of("n", ColumnType.of(TypeKind.BIGINT), true),
            ColumnDef.of("u", bytes, true),
            ColumnDef.of("long", bytes, true)),
        List.of(
            new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0))),
            new IndexDef(0, "by_n", false, false, List.of(new IndexColumn(1, 0))),
            new IndexDef(0, "by_u", false, true, List.of(new IndexColumn(2, 0)))),
        Map.of("ENGINE", "InnoDB"));
  }

  private static Object[] row(long id, long n) {
    byte[] unique = Arrays.copyOf((id + "/").getBytes(UTF_8), 8 + (int) (n % 700));
    byte[] filler = new byte[n % 17 == 0 ? (int) (n % 50_000) : (int) (n % 300)];
    Arrays.fill(filler, (byte) n);
    return new Object[] {id, n, unique, filler};
  }

  private void runUntilPowerFails(TestStorage storage, Random random) throws Exception {
    FaultyFileSystem fileSystem = storage.volume();
    int maxWrites = shrinksUndo() ? 2500 : random.nextBoolean() ? 150 : 900;
    storage.failAfter(1 + random.nextInt(maxWrites));
    long undoBytes = undoBytes(fileSystem);
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    AtomicBoolean over = new AtomicBoolean();
    PrimaryEngine engine;
    try {
      engine = StoredDatabase.open(storage.writer(), config(random));
    } catch (EngineException.StorageFailure e) {
      return; // The power failed during recovery.
    }
    List<Thread> threads = new ArrayList<>();
    List<Thread> watchers = new ArrayList<>();
    ReplicaEngine replica = null;
    if (seed % 2 == 1) {
      RedoRetention untilJoined = () -> 0;
      engine.redo().hold(untilJoined);
      engine.bounds().flushBound(() -> 0);
      ReplicaEngine joined = ReplicaEngine.open(storage.reader(), CONFIG);
      replica = joined;
      PrimaryEngine primary = engine;
      engine.bounds().flushBound(joined::appliedLsn);
      engine.redo().hold(joined::appliedLsn);
      engine.kernel().checkpointer().release(untilJoined);
      watchers.add(start(failures, over, () -> follow(primary, joined, over)));
      watchers.add(start(failures, over, () -> read(joined, over)));
    }
    for (int i = 0; i < WORKERS; i++) {
      int worker = i;
      long drawn = random.nextLong();
      threads.add(start(failures, over, () -> write(engine, worker, new Random(drawn), over)));
    }
    long drawn = random.nextLong();
    threads.add(start(failures, over, () -> runDdl(engine, new Random(drawn), over)));
    if (usesLsm()) {
      Random reshaping = new Random(random.nextLong());
      threads.add(start(failures, over, () -> reshape(engine, reshaping, over)));
    }
    // Rebuilds use up most of the writes before the power fails, so half of the seeds have none.
    if (seed % 4 >= 2) {
      Random alterations = new Random(random.nextLong());
      threads.add(start(failures, over, () -> alter(engine, alterations, over)));
    }
    if (shrinksUndo()) {
      threads.add(
          start(
              failures,
              over,
              () -> {
                for (int i = 0; i < 5 && !over.get(); i++) {
                  Blobs.shrinkUndo(engine);
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    over.set(true);
    for (Thread thread : watchers) {
      thread.join();
    }
    count(engine, "primary");
    totals.merge("undo truncations", undoBytes(fileSystem) < undoBytes ? 1L : 0L, Long::sum);
    engine.abandon();
    if (replica != null) {
      count(replica, "replica");
      replica.close();
    }
    if (!failures.isEmpty()) {
      throw new AssertionError("a thread failed", failures.peek());
    }
  }

  private static Thread start(Queue<Throwable> failures, AtomicBoolean over, Runnable work) {
    return Thread.ofPlatform()
        .start(() -> {
          try {
            work.run();
          } catch (EngineException.StorageFailure | EngineException.NotServing e) {
            // The power has failed. A rollback then stops with NotServing.
          } catch (Throwable e) {
            failures.add(e);
            over.set(true);
          }
        });
  }

  private static Transaction begin(PrimaryEngine engine) {
    return engine.begin(IsolationLevel.REPEATABLE_READ, false);
  }

  /** Without gap locks, the workers' disjoint keys never conflict. */
  private static Transaction beginWriting(PrimaryEngine engine) {
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, false);
    transaction.metadataLockWaitTimeout(600);
    return transaction;
  }

  private void write(PrimaryEngine engine, int worker, Random random, AtomicBoolean over) {
    Outcome<Long> outcome = rows.get(worker);
    for (int i = 0; i < 200 && !over.get(); i++) {
      if (random.nextInt(8) == 0) {
        Eviction.evictAll(engine.kernel().pool());
      }
      NavigableMap<Long, Long> next = new TreeMap<>(outcome.acknowledged);
      Transaction transaction = beginWriting(engine);
      Table table = engine.openTableToWrite(transaction, SCHEMA, "t");
      for (int j = random.nextInt(5); j >= 0; j--) {
        if (random.nextInt(5) == 0) {
          Savepoint savepoint = transaction.savepoint();
          change(table, transaction, worker, random, new TreeMap<>(next));
          transaction.rollbackTo(savepoint);
        } else {
          change(table, transaction, worker, random, next);
        }
      }
      if (random.nextInt(6) == 0) {
        transaction.rollback();
        continue;
      }
      outcome.attempted = next;
      transaction.commit();
      outcome.acknowledged = next;
      commits.incrementAndGet();
    }
    if (!over.get()) {
      // Left open: a loser.
      Transaction open = beginWriting(engine);
      Table table = engine.openTableToWrite(open, SCHEMA, "t");
      change(table, open, worker, random, new TreeMap<>(outcome.acknowledged));
    }
  }

  private void change(
      Table table,
      Transaction transaction,
      int worker,
      Random random,
      NavigableMap<Long, Long> state) {
    long key = random.nextLong(KEYS) * WORKERS + worker;
    long value = random.nextLong(1_000_000);
    Row current =
        table.get(transaction, table.def().primary(), new Object[] {key}, ReadMode.FOR_UPDATE);
    require((current == null) == !state.containsKey(key), "worker %d key %d", worker, key);
    if (current == null) {
      table.insert(transaction, OnlineAlterations.complete(row(key, value), table.def()));
      state.put(key, value);
    } else if (random.nextInt(3) > 0) {
      table.update(transaction, current, OnlineAlterations.complete(row(key, value), table.def()));
      state.put(key, value);
    } else {
      table.delete(transaction, current);
      state.remove(key);
    }
  }

  /**
   * Runs DDL on small tables. The modelled value is 10 times the rows plus the number of indexes.
   */
  private void runDdl(PrimaryEngine engine, Random random, AtomicBoolean over) {
    for (int i = 0; i < 40 && !over.get(); i++) {
      String name = "d" + random.nextInt(3);
      Long now = tables.acknowledged.get(name);
      NavigableMap<String, Long> next = new TreeMap<>(tables.acknowledged);
      int what = random.nextInt(5);
      if (now == null) {
        next.put(name, 3L);
        statement(next, () -> engine.createTable(definition(name)));
      } else if (what == 0) {
        next.remove(name);
        statement(next, () -> engine.dropTable(SCHEMA, name, 2));
      } else if (what == 1) {
        next.put(name, now % 10);
        statement(next, () -> engine.truncateTable(SCHEMA, name, 2));
      } else if (what == 2) {
        boolean drop = now % 10 == 4;
        next.put(name, drop ? now - 1 : now + 1);
        IndexDef index =
            new IndexDef(
                0, "more", false, false, List.of(new IndexColumn(1, 0), new IndexColumn(0, 0)));
        statement(
            next,
            () -> {
              if (drop) {
                engine.dropIndex(SCHEMA, name, "more", 2);
              } else {
                engine.createIndex(SCHEMA, name, index, 2);
              }
            });
      } else {
        next.put(name, now + 30);
        statement(
            next,
            () -> {
              Transaction transaction = begin(engine);
              Table table = engine.openTable(transaction, SCHEMA, name);
              for (int j = 0; j < 3; j++) {
                table.insert(transaction, row(now / 10 + j, random.nextLong(1_000_000)));
              }
              transaction.commit();
            });
      }
    }
  }

  /** Alters the writers' table until a transaction that was left open blocks it. */
  private void alter(PrimaryEngine engine, Random random, AtomicBoolean over) {
    for (int i = 0; i < 20 && !over.get(); i++) {
      TableChange change = OnlineAlterations.next(engine.catalog().table(SCHEMA, "t"), random);
      shape.attempted = OnlineAlterations.shape(change.definition());
      try {
        engine.alterTables(List.of(change), TableChange.Verifier.NONE, 1);
      } catch (EngineException.LockWaitTimeout e) {
        shape.attempted = shape.acknowledged;
        return;
      }
      shape.acknowledged = shape.attempted;
      totals.merge("online DDL statements", 1L, Long::sum);
    }
  }

  private void statement(NavigableMap<String, Long> next, Runnable statement) {
    tables.attempted = next;
    statement.run();
    tables.acknowledged = next;
  }

  private static void follow(PrimaryEngine primary, ReplicaEngine replica, AtomicBoolean over) {
    boolean serving = false;
    while (!over.get()) {
      long durable = primary.redo().durableLsn();
      replica.applyTo(durable);
      replica.releaseTo(primary.redo().checkpoint().lsn());
      if (!serving) {
        try {
          replica.serve();
          serving = true;
        } catch (IllegalStateException e) {
          // No TRX_STATE record has been applied yet.
          Thread.onSpinWait();
        }
      }
    }
  }

  /** Checks that every index agrees with the rows in one snapshot. */
  private void read(ReplicaEngine replica, AtomicBoolean over) {
    while (!over.get()) {
      if (!replica.ready()) {
        Thread.yield();
        continue;
      }
      Transaction transaction = replica.begin(IsolationLevel.REPEATABLE_READ, true);
      try {
        Table table = replica.openTable(transaction, SCHEMA, "t");
        NavigableMap<Long, Long> found = contents(table, transaction, 0);
        for (int index = 1; index < table.def().indexes().size(); index++) {
          require(
              contents(table, transaction, index).equals(found), "index %d of a replica", index);
        }
        scans.incrementAndGet();
      } catch (EngineException.SnapshotTooOld
          | EngineException.TableChanged
          | EngineException.LockWaitTimeout e) {
        // The primary does not wait for this reader, and may have lost power under a DDL lock.
        Thread.onSpinWait();
      } finally {
        transaction.rollback();
      }
    }
  }

  private static NavigableMap<Long, Long> contents(
      Table table, Transaction transaction, int index) {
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
        long id = row.getLong(0);
        long n = row.getLong(1);
        require(contents.put(id, n) == null, "row %d twice", id);
        Object[] expected = OnlineAlterations.complete(row(id, n), table.def());
        for (int column = 2; column < expected.length; column++) {
          require(
              Objects.deepEquals(row.get(column), expected[column]),
              "column %d of row %d",
              column,
              id);
        }
      }
    }
    return contents;
  }

  private void verify(TestStorage storage, EngineConfig config, String where) {
    PrimaryEngine engine = StoredDatabase.open(storage.writer(), config);
    try {
      Transaction transaction = begin(engine);
      Table table = engine.openTable(transaction, SCHEMA, "t");
      NavigableMap<Long, Long> found = contents(table, transaction, 0);
      for (int index = 1; index < table.def().indexes().size(); index++) {
        require(contents(table, transaction, index).equals(found), "%s: index %d", where, index);
      }
      transaction.rollback();
      resolve(shape, OnlineAlterations.shape(table.def()), where + " online DDL");
      for (int i = 0; i < WORKERS; i++) {
        int worker = i;
        NavigableMap<Long, Long> own = new TreeMap<>(found);
        own.keySet().removeIf(key -> key % WORKERS != worker);
        resolve(rows.get(i), own, where + " worker " + worker);
      }
      engine.diagnostics().awaitRollbackOfLosers();
      NavigableMap<String, Long> defined = new TreeMap<>();
      for (TableDef def : engine.catalog().tables(SCHEMA)) {
        if (!def.name().equals("t")) {
          Transaction reading = begin(engine);
          int count = contents(engine.openTable(reading, SCHEMA, def.name()), reading, 1).size();
          reading.rollback();
          defined.put(def.name(), count * 10L + def.indexes().size());
        }
      }
      resolve(tables, defined, where + " definitions");
      requireConsistent(engine, where);
      engine.diagnostics().purgeNow();
      requireConsistent(engine, where + " purged");
      Map<String, Integer> leaked = engine.diagnostics().unreachablePages();
      require(leaked.isEmpty(), "%s: leaked pages %s", where, leaked);
      count(engine, "recovered");
    } finally {
      engine.close();
    }
  }

  private static void requireConsistent(PrimaryEngine engine, String where) {
    List<String> findings = engine.diagnostics().check();
    require(findings.isEmpty(), "%s: %s", where, findings);
  }

  private static <T> void resolve(Outcome<T> outcome, NavigableMap<T, Long> found, String where) {
    require(
        found.equals(outcome.acknowledged) || found.equals(outcome.attempted),
        "%s%nfound        %s%nacknowledged %s%nattempted    %s",
        where,
        found,
        outcome.acknowledged,
        outcome.attempted);
    outcome.acknowledged = found;
    outcome.attempted = found;
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would add a dependency.
  private static void require(boolean holds, String what, Object... values) {
    if (!holds) {
      throw new AssertionError(what.formatted(values));
    }
  }
}
