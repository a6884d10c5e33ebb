package io.polarj.verify.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.reference.MysqlRelease;
import io.polarj.sql.reference.PrivateReplica;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Generated histories run concurrently on both of PolarJ's engines, and a MySQL replica must end
 * with the same contents. {@code -Dpolarj.seed=N} selects other ones.
 */
@Tag("system")
@Tag("nightly")
class ConcurrentHistoriesReplicateTest {
  private static final long FIRST_SEED = Long.getLong("polarj.seed", 1);
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final int ROUNDS = CAMPAIGN ? 50 : 1;
  private static final int HISTORIES_PER_ROUND = CAMPAIGN ? 20 : 8;

  /** Three, so that each kind of history meets both engines. */
  private static final List<String> ENGINES =
      Stream.of("InnoDB", "XENGINE", "InnoDB")
          .map(name -> "&sessionVariables=default_storage_engine=" + name)
          .toList();

  @ParameterizedTest
  @EnumSource
  void aMysqlReplicaHasTheSameContents(MysqlRelease release, @TempDir Path directory)
      throws Exception {
    try (PrivateReplica replica = PrivateReplica.start(release);
        TestServer server = new TestServer(directory).withBinlog().using(IndexStructure.LSM);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      replica.follow(server.port());
      List<Sandbox> sandboxes =
          IntStream.range(0, HISTORIES_PER_ROUND)
              .mapToObj(i ->
                  new Sandbox(
                      server.endpoint("").url() + "?user=root" + ENGINES.get(i % ENGINES.size())))
              .toList();
      for (int round = 0; round < ROUNDS; round++) {
        long first = FIRST_SEED + (long) round * HISTORIES_PER_ROUND;
        List<Future<Recording>> histories = new ArrayList<>();
        for (Sandbox sandbox : sandboxes) {
          long seed = first + histories.size();
          histories.add(threads.submit(() -> generate(seed, sandbox)));
        }
        for (Future<Recording> history : histories) {
          assertThat(history.get().steps()).isNotEmpty();
        }
        assertThat(replica.differences(server.port())).as("seeds from %d", first).isEmpty();
      }
      for (Sandbox sandbox : sandboxes) {
        sandbox.close();
      }
    }
  }

  private static Recording generate(long seed, Sandbox sandbox) throws SQLException {
    Recording history = new Recording(sandbox);
    HistoryKind.of(seed).generate(seed, history);
    return history;
  }
}
