package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.locked;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexStructure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many threads transfer money between accounts. Every reader must see the same total. */
class EngineStressTest {
  private static final long EACH = 100;

  private int accounts = 24;

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @Test
  void sumOfTheAccountsNeverChanges() throws Exception {
    FaultyFileSystem fileSystem = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(fileSystem, EngineConfig.small());
    Fixture.createTable(engine, structure());
    run(
        engine,
        t -> {
          for (long id = 0; id < accounts; id++) {
            insert(engine, t, id, EACH, "a" + id);
          }
        });
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    AtomicBoolean over = new AtomicBoolean();
    List<Thread> movers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      long seed = i;
      movers.add(Thread.ofPlatform().start(() -> move(engine, new Random(seed), failures)));
    }
    List<Thread> readers = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      int index = i;
      readers.add(
          Thread.ofPlatform()
              .start(() -> {
                while (!over.get() && failures.isEmpty()) {
                  read(engine, index, failures);
                }
              }));
    }
    for (Thread mover : movers) {
      mover.join();
    }
    over.set(true);
    for (Thread reader : readers) {
      reader.join();
    }
    assertThat(failures).isEmpty();
    engine.diagnostics().purgeNow();
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.transactions().rowLocks().size()).isZero();
    assertThat(engine.transactions().segments().historyLength()).isZero();
    engine.abandon();
    PrimaryEngine again =
        StoredDatabase.open(fileSystem.afterPowerLoss(new Random(1)), EngineConfig.small());
    read(again, 0, failures);
    assertThat(failures).isEmpty();
    assertThat(again.diagnostics().check()).isEmpty();
    again.close();
  }

  @Test
  @Tag("slow")
  void sumSurvivesConstantResizingOfBothPools() throws Exception {
    accounts = 3_000;
    FaultyFileSystem volume = new FaultyFileSystem();
    EngineConfig config = EngineConfig.small().withBufferPoolBytes(1 << 20);
    PrimaryEngine engine = StoredDatabase.create(volume, config);
    Fixture.createTable(engine, structure());
    for (long id = 0; id < accounts; id += 100) {
      LongStream ids = LongStream.range(id, id + 100);
      run(engine, t -> ids.forEach(each -> insert(engine, t, each, EACH, each + "a".repeat(700))));
    }
    engine.redo().hold(() -> 0);
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    try (ReplicaEngine replica = ReplicaEngine.open(volume.readOnlyMount(), config)) {
      engine.bounds().flushBound(replica::appliedLsn);
      engine.bounds().purgeHorizon(replica::oldestSnapshot);
      engine.kernel().checkpointer().take();
      engine.kernel().redo().flush();
      replica.applyTo(engine.redo().durableLsn());
      replica.serve();
      try (AutoCloseable _ = repeat(() -> replica.applyTo(engine.redo().durableLsn()))) {
        try (AutoCloseable _ = resizeAtRandom(engine);
            AutoCloseable _ = resizeAtRandom(replica);
            AutoCloseable _ = repeat(() -> read(engine, 1, failures));
            AutoCloseable _ = repeat(() -> read(replica, 0, failures));
            ExecutorService movers = Executors.newCachedThreadPool()) {
          LongStream.range(0, 3)
              .forEach(seed -> movers.execute(() -> move(engine, new Random(seed), failures)));
        }
        for (Engine node : List.of(engine, replica)) {
          await().atMost(Duration.ofMinutes(2)).until(() -> node.resizeCaches(1 << 20, 0));
          assertThat(node.status().counters()).containsEntry("Innodb_buffer_pool_pages_total", 64L);
          read(node, 0, failures);
        }
      } finally {
        engine.abandon();
      }
    }
    try (PrimaryEngine again =
        StoredDatabase.open(volume.afterPowerLoss(new Random(1)), EngineConfig.small())) {
      read(again, 0, failures);
      assertThat(failures).isEmpty();
      assertThat(again.diagnostics().check()).isEmpty();
    }
  }

  /** A new size also interrupts unfinished shrinking. */
  private static AutoCloseable resizeAtRandom(Engine node) {
    Random random = new Random(1);
    AtomicLong bytes = new AtomicLong(1 << 20);
    return repeat(() -> {
      if (random.nextInt(8) == 0) {
        bytes.set(random.nextLong(1 << 20, 2 << 20) << random.nextInt(3));
      }
      node.resizeCaches(bytes.get(), 0);
    });
  }

  /** Closing the result ends the repetition, and throws its failure. */
  private static AutoCloseable repeat(Runnable step) {
    CountDownLatch over = new CountDownLatch(1);
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          while (!over.await(2, TimeUnit.MILLISECONDS)) {
            step.run();
          }
          return true;
        });
    Thread.ofPlatform().start(task);
    return () -> {
      over.countDown();
      task.get();
    };
  }

  private void move(PrimaryEngine engine, Random random, Queue<Throwable> failures) {
    try {
      for (int i = 0; i < 250; i++) {
        Transaction transaction = begin(engine);
        try {
          step(engine, transaction, random);
        } catch (EngineException.Deadlock e) {
          assertThat(transaction.rolledBack()).isTrue();
        }
      }
    } catch (Throwable e) {
      failures.add(e);
    }
  }

  private void step(PrimaryEngine engine, Transaction transaction, Random random) {
    long from = random.nextInt(accounts);
    long to = random.nextInt(accounts);
    long amount = random.nextInt(20);
    Table table = open(engine, transaction);
    add(engine, table, transaction, from, -amount, random);
    add(engine, table, transaction, to, amount, random);
    if (random.nextInt(6) == 0) {
      transaction.rollback();
    } else {
      transaction.commit();
    }
  }

  private static void add(
      PrimaryEngine engine,
      Table table,
      Transaction transaction,
      long id,
      long amount,
      Random random) {
    Row row = locked(engine, transaction, id);
    Object[] changed = row.toArray();
    changed[1] = row.getLong(1) + amount;
    if (random.nextInt(4) == 0) {
      table.delete(transaction, row);
      table.insert(transaction, changed);
    } else {
      table.update(transaction, row, changed);
    }
  }

  private void read(Engine engine, int index, Queue<Throwable> failures) {
    try {
      Transaction transaction = begin(engine);
      Table table = open(engine, transaction);
      long sum = 0;
      int rows = 0;
      try (RowCursor cursor =
          table.scan(
              transaction,
              table.def().indexes().get(index),
              KeyRange.ALL,
              false,
              false,
              ReadMode.SNAPSHOT)) {
        for (Row row = cursor.next(); row != null; row = cursor.next()) {
          sum += row.getLong(1);
          rows++;
        }
      }
      transaction.commit();
      assertThat(rows).isEqualTo(accounts);
      assertThat(sum).isEqualTo(accounts * EACH);
    } catch (Throwable e) {
      failures.add(e);
    }
  }
}
