package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Transaction;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.trx.TransactionTable;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class LoserOrderTest {
  @Test
  void recoveryRollsBackTheSmallestTransactionsFirst() {
    FaultyFileSystem volume = new FaultyFileSystem();
    PrimaryEngine crashed = StoredDatabase.create(volume, EngineConfig.small());
    Fixture.createTable(crashed);
    SortedMap<Integer, Long> idsByRows = new TreeMap<>();
    long key = 0;
    for (int rows : new int[] {2, 200, 1, 20}) {
      Transaction open = Fixture.begin(crashed);
      for (int i = 0; i < rows; i++, key++) {
        Fixture.insert(crashed, open, key, key, "u" + key);
      }
      idsByRows.put(rows, open.id());
    }
    crashed.kernel().redo().flush();
    long crashLsn = crashed.kernel().redo().durableLsn();
    crashed.abandon();

    // A held engine purges nothing, so its table keeps the LSN of each rollback.
    PrimaryEngine engine = StoredDatabase.openHeld(volume, EngineConfig.small());
    try {
      engine.diagnostics().awaitRollbackOfLosers();
      TransactionTable table = engine.transactions().table();
      assertThat(idsByRows.values().stream().map(id -> endLsn(table, id, crashLsn)))
          .isSorted()
          .doesNotHaveDuplicates();
    } finally {
      engine.abandon();
    }
  }

  private static long endLsn(TransactionTable table, long id, long fromLsn) {
    return LongStream.rangeClosed(fromLsn, table.newestEnd())
        .filter(lsn -> table.endedBy(id, lsn))
        .findFirst()
        .orElseThrow();
  }
}
