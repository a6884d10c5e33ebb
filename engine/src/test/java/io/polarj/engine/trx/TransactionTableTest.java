package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class TransactionTableTest {
  private volatile TransactionTable table = newTable();

  private static TransactionTable newTable() {
    return new TransactionTable(10, List.of(5L), 100);
  }

  /**
   * A transaction that begins while the state is read must not count as ended, or a replica would
   * show its changes.
   */
  @Test
  void stateListsAllActiveTransactionsWhileNewOnesBegin() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Thread beginning =
        Thread.ofPlatform()
            .start(() -> {
              while (!over.get()) {
                table.begin();
                LockSupport.parkNanos(1_000); // Lets the state be read in between.
              }
            });
    try {
      for (int i = 0; i < 50_000; i++) {
        if (i % 500 == 0) {
          table = newTable(); // Reading the state takes longer with every active transaction.
        }
        TransactionTable.State state = table.state();
        assertThat(state.activeIds().size() - 1).isEqualTo((int) state.nextId() - 10);
      }
    } finally {
      over.set(true);
      beginning.join();
    }
  }
}
