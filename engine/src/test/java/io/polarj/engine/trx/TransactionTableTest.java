package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class TransactionTableTest {
  private final TransactionTable table = new TransactionTable(10, List.of(5L), 100);

  /** What begins while a state is taken must not count as ended: a replica would show it. */
  @Test
  void stateTakenWhileTransactionsBeginTellsOfAllThatRun() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Thread beginning =
        Thread.ofPlatform()
            .start(() -> {
              while (!over.get()) {
                table.begin();
                LockSupport.parkNanos(1_000); // lets states be taken between them
              }
            });
    try {
      for (int i = 0; i < 50_000; i++) {
        TransactionTable.State state = table.state();
        assertThat(state.activeIds().size() - 1).isEqualTo((int) state.nextId() - 10);
      }
    } finally {
      over.set(true);
      beginning.join();
    }
  }
}
