package io.polarj.verify.sim;

import static java.util.Objects.requireNonNull;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.primary.PrimaryReplication;
import io.polarj.replication.replica.ReplicaLink;
import io.polarj.replication.replica.ReplicaNode;
import io.polarj.verify.sim.cluster.Plan;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * A simulated program: two threads increment counters on a primary engine, and a third reads them
 * on a replica. Each increment also inserts wide rows, which move its counter to another leaf. The
 * program runs as many seeds as its plan has rounds, and its verdict lists their hashes.
 */
@NullMarked
final class EngineAndReplica {
  private static final Address PRIMARY = new Address("primary", 1);
  private static final int ROWS = 4;
  private static final int TRANSACTIONS = 10;
  private static final int WIDE_ROWS = 3;
  private static final int WIDTH = 3000;
  private static final long PAUSE_NANOS = 3_000_000;

  /** The distance between the keys of two counters. The wide rows lie in between. */
  private static final long SPACING = 1000;

  /** A second program: the replica drops the redo of cached pages that no reader has needed. */
  static final class UnreadPages {
    private UnreadPages() {}

    static String run(String encodedPlan, boolean debug) throws IOException {
      return runSeeds(Plan.decode(encodedPlan), EngineAndReplica::changeUnreadPages);
    }
  }

  private interface Work {
    void run(EngineAndReplica program, PrimaryEngine primary, Engine replica) throws Exception;
  }

  private final SimOs os;
  private final Path directory;
  private final InProcessHub hub = new InProcessHub();

  private EngineAndReplica(SimOs os, Path directory) {
    this.os = os;
    this.directory = directory;
  }

  static String run(String encodedPlan, boolean debug) throws IOException {
    return runSeeds(Plan.decode(encodedPlan), EngineAndReplica::incrementAndRead);
  }

  private static String runSeeds(Plan plan, Work work) throws IOException {
    StringBuilder verdict = new StringBuilder("ok");
    for (int i = 0; i < plan.rounds(); i++) {
      SimOs os = new SimOs(plan.seed() + i);
      SimProcess process = new Machine(os, "host", "").start("database");
      Path directory = Files.createDirectory(Path.of("database"));
      os.run(process, () -> new EngineAndReplica(os, directory).start(work))
          .ifPresent(failure -> {
            throw new AssertionError(failure.reason(), failure.cause().orElse(null));
          });
      process.kill();
      Directories.delete(directory);
      verdict.append(' ').append(Long.toHexString(os.scheduler().traceHash()));
    }
    return verdict.toString();
  }

  private void start(Work work) {
    try {
      PrimaryEngine primary = startPrimary();
      work.run(this, primary, startReplica().engine());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void incrementAndRead(PrimaryEngine primary, Engine replica) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> clients =
          List.of(
              threads.submit(() -> increment(primary)),
              threads.submit(() -> increment(primary)),
              threads.submit(() -> read(replica)));
      for (Future<?> client : clients) {
        client.get();
      }
    }
  }

  private void changeUnreadPages(PrimaryEngine primary, Engine replica) {
    createTable(primary, "filler");
    increment(primary);
    os.scheduler().trace(sum(replica)); // The replica caches the counters' pages.
    increment(primary);
    long changedLsn = primary.status().newestLsn();
    for (long id = 0; pendingFromLsn(replica) < changedLsn; id++) {
      Transaction transaction = begin(primary);
      primary
          .openTable(transaction, "s", "filler")
          .insert(transaction, new Object[] {id, 0L, "x".repeat(WIDTH)});
      transaction.commit();
      if (id % 100 == 0) {
        primary.kernel().flushAndCheckpoint();
      }
    }
    long sum = sum(replica);
    if (sum != 2 * TRANSACTIONS) {
      throw new AssertionError("R3: cached pages lack changes, and have the sum " + sum);
    }
  }

  /** The replica has dropped the redo below this LSN. */
  private static long pendingFromLsn(Engine replica) {
    EngineStatus status = replica.status();
    return status.appliedLsn() - requireNonNull(status.counters().get("Polarj_pending_redo_bytes"));
  }

  private PrimaryEngine startPrimary() throws IOException {
    PrimaryEngine engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false), EngineConfig.small(), FormatLevel.NEWEST);
    ThreadLoop loop = ThreadLoop.start("primary", IdleMode.BLOCK);
    var _ =
        PrimaryReplication.start(
            engine.redo(),
            engine.bounds(),
            new InProcessNetwork(hub, loop),
            loop,
            PRIMARY,
            "primary:3306",
            false,
            ReplicationSettings.defaults());
    engine.createSchema("s");
    createTable(engine, "t");
    Transaction transaction = begin(engine);
    for (long id = 0; id < ROWS; id++) {
      engine
          .openTable(transaction, "s", "t")
          .insert(transaction, new Object[] {id * SPACING, 0L, ""});
    }
    transaction.commit();
    return engine;
  }

  private static void createTable(Engine engine, String name) {
    ColumnType number = ColumnType.of(TypeKind.BIGINT);
    engine.createTable(
        new TableDef(
            0,
            0,
            "s",
            name,
            List.of(
                ColumnDef.of("id", number, false),
                ColumnDef.of("n", number, false),
                ColumnDef.of("padding", ColumnType.varchar(WIDTH), false)),
            List.of(new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(0, 0)))),
            Map.of("ENGINE", "InnoDB")));
  }

  private ReplicaNode startReplica() throws IOException, InterruptedException {
    ThreadLoop loop = ThreadLoop.start("replica");
    ReplicaNode replica =
        ReplicaNode.start(
            DatabaseStorage.onVolume(new LocalFileSystem(directory, true)),
            new InProcessNetwork(hub, loop),
            loop,
            () -> PRIMARY,
            new ReplicaLink.Identity(1, "replica", "replica:3306"),
            EngineConfig.small(),
            ReplicationSettings.defaults());
    if (!replica.awaitServing(Duration.ofSeconds(10).toNanos())) {
      throw new AssertionError(replica.status());
    }
    return replica;
  }

  private static void increment(Engine engine) {
    for (int i = 0; i < TRANSACTIONS; i++) {
      Transaction transaction = begin(engine);
      Table table = engine.openTable(transaction, "s", "t");
      long id = ThreadLocalRandom.current().nextLong(ROWS) * SPACING;
      Row row = get(transaction, table, id, ReadMode.FOR_UPDATE);
      long count = (Long) row.get(1) + 1;
      table.update(transaction, row, new Object[] {id, count, ""});
      for (int wide = 0; wide < WIDE_ROWS; wide++) {
        long before = id - SPACING + count * WIDE_ROWS + wide;
        table.insert(transaction, new Object[] {before, 0L, "x".repeat(WIDTH)});
      }
      transaction.commit();
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Reads until it has seen every increment. Each sum becomes part of the hash. */
  private void read(Engine engine) {
    for (long sum = 0; sum != 2 * TRANSACTIONS; ) {
      sum = sum(engine);
      os.scheduler().trace(sum);
    }
  }

  private static long sum(Engine engine) {
    TransactionEngine transactions = engine;
    transactions.awaitLatestCommit(Duration.ofSeconds(10), () -> {});
    Transaction transaction = begin(engine);
    Table table = engine.openTable(transaction, "s", "t");
    long sum = 0;
    for (long id = 0; id < ROWS; id++) {
      sum += (Long) get(transaction, table, id * SPACING, ReadMode.SNAPSHOT).get(1);
    }
    transaction.commit();
    return sum;
  }

  private static Row get(Transaction transaction, Table table, long id, ReadMode mode) {
    Row row = table.get(transaction, table.def().primary(), new Object[] {id}, mode);
    if (row == null) {
      throw new AssertionError("R4: a descent has missed the counter " + id);
    }
    return row;
  }

  private static Transaction begin(Engine engine) {
    return engine.begin(IsolationLevel.REPEATABLE_READ, false);
  }
}
