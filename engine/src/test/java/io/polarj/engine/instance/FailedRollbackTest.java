package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.storage.TestStorage;
import io.polarj.engine.table.RowHistory;
import io.polarj.engine.trx.Transactions;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class FailedRollbackTest {
  @Test
  void aRollbackThatFailsIsCompletedInTheBackground() {
    try (TimedDatabase database = new TimedDatabase(TestStorage.Mode.VOLUME)) {
      PrimaryEngine engine = database.primary;
      Fixture.createTable(engine);
      AtomicBoolean failed = new AtomicBoolean();
      Transactions transactions = engine.transactions();
      transactions.rowChanges(
          new RowHistory(
              id -> {
                if (!failed.getAndSet(true)) {
                  throw new EngineException.StorageFailure("a page cannot be read", null);
                }
                return database.components.tableById(id);
              },
              transactions.table()));
      Transaction transaction = Fixture.begin(engine);
      insert(engine, transaction, 1, 1L, "rolled back");
      assertThatThrownBy(transaction::rollback).hasMessage("a page cannot be read");

      engine.diagnostics().awaitRollbackOfLosers();
      assertThat(transactions.table().running(transaction.id())).isFalse();
      run(engine, t -> assertThat(Fixture.lockedIds(engine, t, 0)).isEmpty());
    }
  }
}
