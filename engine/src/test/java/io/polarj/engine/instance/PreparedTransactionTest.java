package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.trx.RowChanges;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Prepared transactions keep their changes and their locks across a power loss. */
class PreparedTransactionTest {
  private static final Xid XID = Xid.of(7, new byte[] {0, -1}, new byte[] {1});
  private static final long KEYS = 1200;

  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, EngineConfig.small());

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @BeforeEach
  void createTable() {
    Fixture.createTable(engine, structure());
  }

  @AfterEach
  void checkAndClose() {
    engine.diagnostics().purgeNow();
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  private void crash() {
    engine.abandon();
    files = files.afterPowerLoss(new Random(1));
    engine = StoredDatabase.open(files, EngineConfig.small());
    engine.diagnostics().awaitRollbackOfLosers();
  }

  private void prepare(IsolationLevel level, Consumer<Transaction> work) {
    Transaction transaction = engine.begin(level, false);
    assertThat(engine.xaBranches().reserve(XID)).isTrue();
    engine.openTableToWrite(transaction, SCHEMA, TABLE);
    work.accept(transaction);
    engine.xaBranches().prepare(XID, transaction);
  }

  private void assertRows(Long... expected) {
    run(engine, t -> assertThat(ids(engine, t, 0, KeyRange.ALL)).containsExactly(expected));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void branchStaysInDoubtUntilItsOutcomeWhichIsDurable(boolean commit) {
    run(engine, t -> insert(engine, t, 1, 1L, "old"));
    insert(engine, begin(engine), 3, 3L, "not prepared");
    prepare(
        IsolationLevel.REPEATABLE_READ,
        t -> {
          Fixture.delete(engine, t, 1);
          insert(engine, t, 2, 2L, "new");
        });
    crash();
    engine.kernel().flushAndCheckpoint();
    crash();
    assertThat(engine.xaBranches().prepared()).containsExactly(XID);
    assertThat(engine.xaBranches().reserve(XID)).isFalse();
    assertRows(1L);
    assertThat(blockedKeys(5)).containsExactly(1L, 2L);
    assertThatThrownBy(() -> engine.dropTable(SCHEMA, TABLE, 0))
        .isInstanceOf(EngineException.LockWaitTimeout.class);

    assertThat(commit ? engine.xaBranches().commit(XID) : engine.xaBranches().rollback(XID))
        .isTrue();
    assertThat(engine.metadataLocks()).isEmpty();
    crash();
    assertThat(engine.xaBranches().commit(XID)).isFalse();
    assertRows(commit ? 2L : 1L);
  }

  @Test
  void branchWhoseRollbackWasInterruptedCannotCommit() {
    prepare(IsolationLevel.REPEATABLE_READ, t -> insert(engine, t, 1, 1L, "x"));
    engine
        .transactions()
        .rowChanges(
            new RowChanges() {
              @Override
              public void undo(List<Change> changes, Inserts inserts, Runnable beforeStep) {
                engine.kernel().redo().flush();
                throw new EngineException.StorageFailure("power loss", null);
              }

              @Override
              public boolean purge(List<Ended> changes, long bound, BooleanSupplier yields) {
                throw new AssertionError("purge has its own instance");
              }
            });
    assertThatThrownBy(() -> engine.xaBranches().rollback(XID)).hasMessage("power loss");
    crash();
    assertThat(engine.xaBranches().prepared()).isEmpty();
    assertRows();
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_COMMITTED", "REPEATABLE_READ"})
  void readLocksAndGapLocksAreRestoredAfterPagesHaveSplit(IsolationLevel level) {
    run(engine, t -> LongStream.range(1, KEYS / 4).forEach(i -> insertWide(t, 4 * i)));
    prepare(
        level,
        t -> {
          lockRange(t, 101, 702, ReadMode.FOR_SHARE);
          lockRange(t, 1150, 5000, ReadMode.FOR_UPDATE);
          Fixture.locked(engine, t, 800);
          Fixture.locked(engine, t, 1);
        });
    List<Long> locked = blockedKeys(KEYS);
    run(
        engine,
        t ->
            LongStream.range(0, KEYS)
                .filter(key -> key % 4 != 0 && !locked.contains(key))
                .forEach(key -> insertWide(t, key)));
    crash();
    assertThat(blockedKeys(KEYS)).isEqualTo(locked).contains(104L, 800L).doesNotContain(96L, 801L);
    assertThat(locked.containsAll(List.of(1L, 401L, KEYS - 1))).isEqualTo(level.locksGaps());
    engine.xaBranches().commit(XID);
    assertThat(blockedKeys(KEYS)).isEmpty();
  }

  @Test
  void gapLockOnAnEmptyTableIsRestored() {
    prepare(IsolationLevel.REPEATABLE_READ, t -> Fixture.locked(engine, t, 1));
    crash();
    assertThat(blockedKeys(3)).containsExactly(0L, 1L, 2L);
  }

  private void insertWide(Transaction transaction, long key) {
    insert(engine, transaction, key, key, key + "x".repeat(500));
  }

  private void lockRange(Transaction transaction, long low, long high, ReadMode mode) {
    Table table = Fixture.open(engine, transaction);
    KeyRange range = new KeyRange(new Object[] {low}, true, new Object[] {high}, true);
    int count = 0;
    try (RowCursor rows =
        table.scan(transaction, table.def().primary(), range, false, false, mode)) {
      while (rows.next() != null) {
        count++;
      }
    }
    assertThat(count).isPositive();
  }

  private List<Long> blockedKeys(long end) {
    return LongStream.range(0, end).filter(this::writeBlocks).boxed().toList();
  }

  private boolean writeBlocks(long key) {
    Transaction probe = begin(engine);
    probe.lockWaitTimeout(0);
    try {
      if (Fixture.locked(engine, probe, key) == null) {
        insert(engine, probe, key, null, null);
      }
      return false;
    } catch (EngineException.LockWaitTimeout e) {
      return true;
    } finally {
      probe.rollback();
    }
  }

  @Test
  void manyShortRangesAreRestoredExactlyAfterPagesHaveSplitWithinThem() {
    Random random = new Random(1);
    run(engine, t -> LongStream.range(1, KEYS / 4).forEach(i -> insertWide(t, 4 * i)));
    prepare(
        IsolationLevel.REPEATABLE_READ,
        t -> {
          for (long low = 1; low < KEYS - 50; low += 30 + random.nextInt(20)) {
            lockRange(t, low, low + 4 + random.nextInt(16), ReadMode.FOR_SHARE);
          }
        });
    List<Long> locked = blockedKeys(KEYS);
    // The free keys next to a range stay free, so that a lock that grows is noticed.
    run(
        engine,
        t ->
            LongStream.range(0, KEYS)
                .filter(key -> key % 4 != 0 && !locked.contains(key) && !locked.contains(key - 1))
                .forEach(key -> insertWide(t, key)));
    crash();
    assertThat(blockedKeys(KEYS)).isEqualTo(locked);
    engine.xaBranches().commit(XID);
  }

  @Test
  void aCommitWhoseClientIsKilledIsReportedOnceTheStandbyHasIt() {
    prepare(IsolationLevel.REPEATABLE_READ, t -> insert(engine, t, 1, 1L, "x"));
    RemoteDurability standby = engine.kernel().redo().remote();
    standby.require();
    Client killed =
        new Client() {
          @Override
          public long connectionId() {
            return 1;
          }

          @Override
          public String currentStatement() {
            return "XA COMMIT";
          }

          @Override
          public boolean killed() {
            return true;
          }
        };
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> engine.xaBranches().commit(XID, killed))
          .isInstanceOf(EngineException.StorageFailure.class);
    }
    standby.confirm(Long.MAX_VALUE);
    assertThat(engine.xaBranches().commit(XID)).as("the branch is gone").isFalse();
    assertRows(1L);
  }
}
