package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.later;
import static io.polarj.engine.instance.Fixture.locked;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.table.RowHistory;
import io.polarj.engine.trx.Purge;
import io.polarj.engine.trx.RowChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fixture's table without its unique index: column u is a payload of 200 bytes. */
class BulkWriteTest {
  private static final int ROWS = 2000;
  private static final int BY_N = 1;
  private static final ReadMode SHARED_NOWAIT = new ReadMode(LockMode.SHARED, LockWait.NOWAIT);

  private final List<String> lateDuplicates = new ArrayList<>();
  private FaultyFileSystem volume = new FaultyFileSystem();
  private PrimaryEngine engine;

  @BeforeEach
  void create() {
    engine = StoredDatabase.create(volume, EngineConfig.small());
    Fixture.createTable(engine);
    engine.dropIndex(SCHEMA, Fixture.TABLE, "by_u", 1);
    run(engine, t -> insert(t, 1, ROWS).finish());
  }

  @AfterEach
  void checkConsistency() {
    engine.diagnostics().awaitRollbackOfLosers();
    engine.diagnostics().purgeNow();
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.transactions().rowLocks().size()).isZero();
    engine.close();
  }

  private static Object[] row(long id) {
    return new Object[] {id, id * 7919 % 10_007, new byte[200]};
  }

  private RowBatch batch(Transaction transaction) {
    return open(engine, transaction).batch(transaction, e -> lateDuplicates.add(e.key()));
  }

  private RowBatch insert(Transaction transaction, long first, long last) {
    RowBatch batch = batch(transaction);
    LongStream.rangeClosed(first, last).forEach(id -> batch.insert(row(id)));
    return batch;
  }

  /** Updates the first rows, or deletes them if {@code change} is null. The batch stays open. */
  private RowBatch change(Transaction transaction, int rows, Consumer<Object[]> change) {
    Table table = open(engine, transaction);
    RowBatch batch = batch(transaction);
    try (RowCursor cursor =
        table.scan(
            transaction, table.def().primary(), KeyRange.ALL, false, false, ReadMode.FOR_UPDATE)) {
      for (int i = 0; i < rows; i++) {
        Row current = cursor.next();
        if (change == null) {
          batch.delete(current);
        } else {
          Object[] values = current.toArray();
          change.accept(values);
          batch.update(current, values);
        }
      }
    }
    return batch;
  }

  private static void negateN(Object[] row) {
    row[1] = -(Long) row[1];
  }

  /** Locks only the index entry. */
  private Row lockEntry(Transaction transaction, long n) {
    Table table = open(engine, transaction);
    try (RowCursor cursor =
        table.scan(
            transaction,
            table.def().indexes().get(BY_N),
            KeyRange.prefix(n),
            false,
            true,
            SHARED_NOWAIT)) {
      return cursor.next();
    }
  }

  private List<Long> negated(Transaction transaction) {
    KeyRange negative = new KeyRange(null, true, new Object[] {0L}, false);
    return ids(engine, transaction, BY_N, negative);
  }

  private long redoOf(Runnable work) {
    long before = engine.kernel().redo().newestLsn();
    work.run();
    return engine.kernel().redo().newestLsn() - before;
  }

  private void restart(Random powerLoss) {
    engine.kernel().redo().flush();
    engine.abandon();
    volume = volume.afterPowerLoss(powerLoss);
    engine = StoredDatabase.open(volume, EngineConfig.small());
  }

  @Test
  void theRedoOfABatchIsAboutWhatChanged() {
    Transaction transaction = begin(engine);
    long update =
        redoOf(() -> change(transaction, ROWS, row -> ((byte[]) row[2])[100] = 1).finish());
    long delete = redoOf(() -> change(transaction, ROWS, null).finish());
    long insert = redoOf(() -> insert(transaction, ROWS + 1, 2 * ROWS).finish());
    transaction.commit();
    assertThat(update / ROWS).isLessThan(70);
    assertThat(delete / ROWS).isLessThan(110);
    assertThat(insert / ROWS).isLessThan(450);
  }

  @Test
  void assigningAColumnKeepsTheOthersAlsoIfTheRowLeavesItsBatch() {
    byte[] payload = new byte[200];
    payload[150] = 1;
    Transaction writer = begin(engine);
    Table table = open(engine, writer);
    List<Row> rows =
        LongStream.rangeClosed(1, ROWS).mapToObj(id -> locked(engine, writer, id)).toList();
    table.update(writer, rows.get(99), row(100)); // The batch then finds an unexpected version.
    RowBatch batch = batch(writer);
    rows.forEach(row -> batch.assign(row, new int[] {2}, new Object[] {null, null, payload}));
    batch.finish();
    for (long id = 1; id <= ROWS; id++) {
      assertThat(locked(engine, writer, id).toArray()).containsExactly(id, row(id)[1], payload);
    }
    writer.commit();
    restart(new Random(1));
    run(engine, t -> assertThat(locked(engine, t, ROWS).get(2)).isEqualTo(payload));
  }

  @Test
  void aRollbackLogsEachLeafOnce() {
    Transaction writer = begin(engine);
    long forward = redoOf(() -> change(writer, ROWS, BulkWriteTest::negateN).finish());
    assertThat(redoOf(writer::rollback)).isLessThan(forward / 2);
    run(engine, this::assertOriginalRows);
  }

  @Test
  void oldSnapshotsAndRollbackRestoreEveryLengthOfRow() {
    Random random = new Random(1);
    Transaction reader = begin(engine);
    reader.openSnapshot();
    Consumer<Object[]> resize =
        row -> {
          negateN(row);
          byte[] payload = new byte[random.nextInt(50) == 0 ? 30_000 : random.nextInt(400)];
          random.nextBytes(payload);
          row[2] = random.nextInt(10) == 0 ? null : payload;
        };
    run(engine, t -> change(t, ROWS, resize).finish());
    Transaction writer = begin(engine);
    change(writer, ROWS, resize).finish();
    assertOriginalRows(reader);
    writer.rollback();
    assertOriginalRows(reader);
    reader.commit();
    run(engine, t -> assertThat(negated(t)).hasSize(ROWS));
  }

  private void assertOriginalRows(Transaction reader) {
    Table table = open(engine, reader);
    for (long id = 1; id <= ROWS; id++) {
      Row found = table.get(reader, table.def().primary(), new Object[] {id}, ReadMode.SNAPSHOT);
      assertThat(found.toArray()).isEqualTo(row(id));
    }
  }

  @Test
  void aTransactionReadsItsDeferredChanges() {
    Transaction transaction = begin(engine);
    RowBatch batch = change(transaction, 100, BulkWriteTest::negateN);
    assertThat(negated(transaction)).hasSize(100);
    batch.finish();
    transaction.commit();
  }

  @Test
  void aStatementRollbackDiscardsDeferredChanges() {
    Transaction transaction = begin(engine);
    change(transaction, 50, BulkWriteTest::negateN);
    Savepoint statement = transaction.savepoint();
    change(transaction, 700, null);
    transaction.rollbackTo(statement);
    transaction.commit();
    run(engine, t -> assertThat(Fixture.lockedIds(engine, t, BY_N)).hasSize(ROWS));
    run(engine, t -> assertThat(negated(t)).hasSize(50));
  }

  @Test
  void queuedEntriesAreLockedLikeWrittenOnes() {
    Transaction writer = begin(engine);
    RowBatch batch = change(writer, 700, BulkWriteTest::negateN);
    Transaction other = begin(engine);
    long n = (Long) row(200)[1];
    for (long key : new long[] {n, -n}) {
      assertThatThrownBy(() -> lockEntry(other, key))
          .isInstanceOf(EngineException.LockNotAvailable.class);
    }
    other.rollback();
    batch.finish();
    writer.commit();
  }

  @Test
  void aReaderOfUncommittedRowsFindsThemThroughTheIndex() {
    Transaction writer = begin(engine);
    change(writer, 700, BulkWriteTest::negateN);
    Transaction reader = engine.begin(IsolationLevel.READ_UNCOMMITTED, true);
    assertThat(negated(reader)).contains(200L);
    reader.commit();
    writer.rollback();
  }

  /** A stored function can start a parallel scan whose workers read the statement's table. */
  @Test
  void deferredRowsAreWrittenBeforeOtherThreadsUseTheTransaction() {
    Transaction writer = begin(engine);
    change(writer, 100, BulkWriteTest::negateN);
    writer.beginParallelReads();
    Transaction reader = engine.begin(IsolationLevel.READ_UNCOMMITTED, true);
    List<Long> written = negated(reader);
    reader.commit();
    writer.endParallelReads();
    writer.rollback();
    assertThat(written).hasSize(100);
  }

  @Test
  void aBatchWaitsForALockedEntryAtItsRow() {
    Transaction holder = begin(engine);
    assertThat(lockEntry(holder, (Long) row(100)[1])).isNotNull();
    CompletableFuture<Void> writer = later(() -> run(engine, t -> change(t, ROWS, null).finish()));
    awaitWaiter();
    assertThat(locked(engine, holder, 101)).isNotNull();
    holder.commit();
    writer.join();
  }

  @Test
  void deferredRowsAreWrittenBeforeAWaitForALock() {
    Transaction holder = begin(engine);
    locked(engine, holder, 100);
    CompletableFuture<Void> writer =
        later(() -> run(engine, t -> change(t, ROWS, BulkWriteTest::negateN).finish()));
    awaitWaiter();
    Transaction reader = engine.begin(IsolationLevel.READ_UNCOMMITTED, true);
    assertThat(n(engine, reader, 99)).isNegative();
    reader.commit();
    holder.commit();
    writer.join();
  }

  @Test
  void aBatchOfInsertsStopsAtALockedGap() {
    Transaction writer = begin(engine);
    RowBatch batch = insert(writer, ROWS + 1, ROWS + 100);
    Transaction holder = begin(engine);
    assertThat(locked(engine, holder, 3 * ROWS)).isNull();
    CompletableFuture<Void> finish = later(batch::finish);
    awaitWaiter();
    Fixture.insert(engine, holder, ROWS + 90, 0L, null);
    holder.commit();
    finish.join();
    writer.commit();
    assertThat(lateDuplicates).containsExactly(String.valueOf(ROWS + 90));
    run(engine, t -> assertThat(ids(engine, t, BY_N, KeyRange.ALL)).hasSize(ROWS + 100));
  }

  @Test
  void anExistingKeyIsADuplicateAtItsOwnRow() {
    run(engine, t -> Fixture.insert(engine, t, ROWS + 101, 0L, null));
    Transaction writer = begin(engine);
    RowBatch batch = insert(writer, ROWS + 1, ROWS + 100);
    assertThatThrownBy(() -> batch.insert(row(ROWS + 101)))
        .isInstanceOf(EngineException.DuplicateKey.class);
    batch.finish();
    writer.commit();
    run(engine, t -> assertThat(ids(engine, t, BY_N, KeyRange.ALL)).hasSize(ROWS + 101));
  }

  private void awaitWaiter() {
    await().atMost(1, MINUTES).until(() -> engine.transactions().rowLocks().waiting() > 0);
  }

  @Test
  void aCrashWithQueuedEntriesIsRolledBack() {
    change(begin(engine), 700, BulkWriteTest::negateN);
    restart(new Random(1));
    engine.diagnostics().awaitRollbackOfLosers();
    run(engine, this::assertOriginalRows);
  }

  @Test
  void aRollbackYieldsToShutdownAndTheNextStartFinishesIt() {
    Transaction writer = begin(engine);
    Savepoint statement = writer.savepoint();
    change(writer, ROWS, null).finish();
    engine.kernel().redo().abortWaits();
    assertThatThrownBy(() -> writer.rollbackTo(statement))
        .isInstanceOf(EngineException.StorageFailure.class);
    assertThat(writer.active()).isFalse();
    engine.close();
    engine = StoredDatabase.open(volume, EngineConfig.small());
    engine.diagnostics().awaitRollbackOfLosers();
    run(engine, this::assertOriginalRows);
  }

  @Test
  void rowsCanGrowALittleWithoutSplittingTheLeavesOfALoad() {
    long leaves = clustered().check().leaves();
    Transaction transaction = begin(engine);
    long redo = redoOf(() -> change(transaction, ROWS, row -> row[2] = new byte[208]).finish());
    transaction.commit();
    assertThat(clustered().check().leaves()).isEqualTo(leaves);
    assertThat(redo / ROWS).isLessThan(170);
  }

  @Test
  void purgeStopsWithinALargeTransactionAndResumesThere() {
    int rows = 70_000;
    engine.bounds().purgeHorizon(() -> 0);
    run(
        engine,
        t -> {
          RowBatch batch = batch(t);
          LongStream.range(ROWS + 1, rows + 1)
              .forEach(id -> batch.insert(new Object[] {id, id, null}));
          batch.finish();
        });
    engine.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    engine.diagnostics().purgeNow();
    engine.bounds().purgeHorizon(() -> 0);
    run(engine, t -> change(t, rows, null).finish());
    long undoPages = engine.transactions().segments().pages().size();

    StoppingPurge stopping = new StoppingPurge();
    assertThat(stopping.purge.runOnce()).isZero();
    assertThat(engine.purgeStatus().orElseThrow().backlog()).isOne();
    assertThat(engine.transactions().segments().pages().size()).isLessThan(undoPages / 4);
    assertThat(records()).isBetween(1L, rows / 4L);

    restart(new Random(1));
    engine.diagnostics().purgeNow();
    assertThat(records()).isZero();
  }

  private long records() {
    return clustered().check().records();
  }

  private BTree clustered() {
    long tableId = engine.catalog().table(SCHEMA, Fixture.TABLE).id();
    return (BTree) engine.tables().opened(tableId).data().clustered().tree();
  }

  /** A purge that is stopped during its second batch. */
  private final class StoppingPurge implements RowChanges {
    private static final int BATCH_RECORDS = 1 << 16;

    final Purge purge = new Purge(engine.transactions(), this, engine.kernel().threads());
    private final RowHistory history =
        new RowHistory(id -> engine.tables().opened(id).data(), engine.transactions().table());
    private final AtomicInteger purged = new AtomicInteger();

    @Override
    public void undo(List<Change> changes, Inserts inserts, Runnable beforeStep) {
      throw new AssertionError("purge undoes nothing");
    }

    @Override
    public boolean purge(List<Ended> changes, long bound, BooleanSupplier yields) {
      if (purged.addAndGet(changes.size()) > BATCH_RECORDS) {
        purge.stop();
      }
      return history.purge(changes, bound, yields);
    }
  }
}
