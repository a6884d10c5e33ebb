package io.polarj.verify.workload;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.testbed.site.SqlPort;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients of the simulation, on real threads and a real server. */
@NullMarked
@Tag("slow")
class ClientGroupsTest {
  @Test
  void aChangeBehindTheirBacksFailsTheCampaignWithItsCause(@TempDir Path directory)
      throws Exception {
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(directory)) {
      SqlPort port = SqlPort.local(cluster.port());
      port.execute("CREATE DATABASE IF NOT EXISTS trial");
      RandomStream random = new RandomStream(1);
      requireFinding(
          port,
          new Ledger("InnoDB", random),
          "UPDATE trial.ledger_InnoDB SET balance = balance + 1",
          "the sum of the balances");
      requireFinding(
          port,
          new HotRows("InnoDB", random),
          "REPLACE INTO trial.hot_InnoDB VALUES (-1, 1)",
          "the total of trial.hot_InnoDB");
      requireFinding(
          port,
          new ModelledTransactions("XENGINE", random),
          "REPLACE INTO trial.owned_XENGINE VALUES (255, 1, 'b')",
          "trial.owned_XENGINE");
    }
  }

  private static void requireFinding(
      SqlPort port, ClientGroup group, String damage, String finding) {
    ClientThreads threads = new ClientThreads();
    group.start(
        port, (label, _, activity) -> threads.start(label, port, Duration.ofMillis(100), activity));
    assertThatThrownBy(
            () -> {
              // A client can overwrite the damage before it reads it.
              for (int attempt = 0; attempt < 10; attempt++) {
                threads.suspend();
                port.execute(damage);
                threads.resume();
                threads.awaitProgress(threads.all());
              }
            })
        .hasMessageContaining(finding);
    assertThatThrownBy(threads::close).hasMessageContaining(finding);
  }
}
