package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a session limits, interrupts and observes its transaction's waits for locks. */
@NullMarked
final class LockWaitTest implements Client {
  private final PrimaryEngine engine =
      StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small());
  private final Transaction holder = begin(engine);
  private final Transaction waiter = begin(engine);
  private final List<Boolean> waits = new ArrayList<>();
  private Runnable onWait = () -> {};

  @Override
  public long connectionId() {
    return 1;
  }

  @Override
  public String currentStatement() {
    return "";
  }

  @Override
  public void waitsForLock(boolean begins) {
    waits.add(begins);
    if (begins) {
      onWait.run();
    }
  }

  @BeforeEach
  void lockTheTable() {
    Fixture.createTable(engine);
    engine.lockTable(holder, SCHEMA, TABLE, true);
    waiter.client(this);
    waiter.lockWaitTimeout(60);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @Test
  void anInterruptEndsTheWait() {
    onWait = waiter::interrupt;
    assertThatThrownBy(() -> Fixture.open(engine, waiter))
        .isInstanceOf(EngineException.Interrupted.class);
    assertThat(waits).containsExactly(true, false);
  }

  @Test
  void anInterruptDoesNotOutliveItsStatement() {
    waiter.interrupt();
    waiter.beginStatement();
    waiter.metadataLockWaitTimeout(1);
    assertThatThrownBy(() -> Fixture.open(engine, waiter))
        .isInstanceOf(EngineException.LockWaitTimeout.class);
  }

  @Test
  void onlyRequestsThatWaitAreCountedAsWaits() {
    onWait = holder::rollback;
    Fixture.open(engine, waiter);
    Fixture.run(engine, other -> Fixture.open(engine, other));
    assertThat(engine.status().counters()).containsEntry("Table_locks_waited", 1L);
  }
}
