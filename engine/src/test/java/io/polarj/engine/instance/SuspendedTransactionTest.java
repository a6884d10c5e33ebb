package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.run;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Suspensions.Carried;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.storage.TestStorage;
import io.polarj.engine.trx.SuspendedTransactions;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A transaction moves to the next primary with all of its state, or not at all (P3). */
@NullMarked
final class SuspendedTransactionTest {
  private static final long SESSION = 42;
  private static final byte[] STATE = {1, 2, 3};

  private final TimedDatabase database = new TimedDatabase(TestStorage.Mode.VOLUME);

  @BeforeEach
  void createTable() {
    Fixture.createTable(database.primary);
    run(database.primary, t -> insert(database.primary, t, 1, 1L, null));
  }

  @AfterEach
  void close() {
    database.close();
  }

  private Suspensions suspensions() {
    return database.primary.suspensions().orElseThrow();
  }

  private long switchOver(Transaction transaction, Savepoint... savepoints) {
    assertThat(suspensions().canSuspend(transaction, savepoints.length)).isTrue();
    long token =
        suspensions().suspend(SESSION, new Carried(transaction, List.of(savepoints), STATE));
    database.primary.halt(false);
    database.failOver(Duration.ZERO);
    return token;
  }

  private Transaction lockAndWrite() {
    Transaction transaction = begin(database.primary);
    database.primary.openTableToWrite(transaction, Fixture.SCHEMA, Fixture.TABLE);
    Fixture.locked(database.primary, transaction, 1);
    insert(database.primary, transaction, 2, 2L, null);
    return transaction;
  }

  private void lockFirstRow(int waitSeconds) {
    run(
        database.primary,
        rival -> {
          rival.lockWaitTimeout(waitSeconds);
          Fixture.locked(database.primary, rival, 1);
        });
  }

  private List<Long> rows(Transaction transaction) {
    return ids(database.primary, transaction, 0, KeyRange.ALL);
  }

  @Test
  void aClaimedTransactionHasItsChangesLocksSavepointsAndSnapshot() {
    Transaction transaction = lockAndWrite();
    assertThat(rows(transaction)).containsExactly(1L, 2L);
    run(database.primary, t -> insert(database.primary, t, 3, 3L, null));
    Savepoint savepoint = transaction.savepoint();
    // The undo of these rows takes several pages.
    LongStream.range(10, 1000).forEach(id -> insert(database.primary, transaction, id, id, null));
    long token = switchOver(transaction, savepoint);

    assertThatThrownBy(() -> lockFirstRow(0)).isInstanceOf(EngineException.LockWaitTimeout.class);
    Carried carried = suspensions().claim(SESSION, token).orElseThrow();
    assertThat(carried.sessionState()).isEqualTo(STATE);
    assertThat(rows(carried.transaction())).hasSize(992).doesNotContain(3L);
    carried.transaction().rollbackTo(carried.savepoints().getFirst());
    carried.transaction().commit();
    run(database.primary, t -> assertThat(rows(t)).containsExactly(1L, 2L, 3L));
    assertThat(suspensions().claim(SESSION, token)).isEmpty();
  }

  @Test
  void aClaimWithAnotherTokenRollsTheTransactionBack() {
    long token = switchOver(lockAndWrite());
    assertThat(suspensions().claim(SESSION, token + 1)).isEmpty();
    assertRolledBack(token);
  }

  @Test
  void anUnclaimedTransactionIsRolledBackAfterTheLimit() {
    long token = switchOver(lockAndWrite());
    database.moveClock(SuspendedTransactions.CLAIM_LIMIT);
    await().atMost(1, MINUTES).until(database.components.suspended::none);
    assertRolledBack(token);
  }

  private void assertRolledBack(long token) {
    lockFirstRow(60);
    assertThat(suspensions().claim(SESSION, token)).isEmpty();
    run(
        database.primary,
        t -> assertThat(Fixture.lockedIds(database.primary, t, 0)).containsExactly(1L));
  }

  @Test
  void eventsForTheBinaryLogMoveOnlyTogetherWithUndo() {
    database.primary.binlog().turnOn(() -> new BinlogSettings(0, Long.MAX_VALUE, 40_000));
    Transaction transaction = begin(database.primary);
    LoggedRows.log(transaction::logRow, 5, 0);
    assertThat(suspensions().canSuspend(transaction, 0)).isFalse();
    LoggedRows.insert(database.primary, transaction, 6, 0);
    assertThat(suspensions().canSuspend(transaction, 0)).isTrue();
  }
}
