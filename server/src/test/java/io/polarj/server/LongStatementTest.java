package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The primary crashes under a statement that has outlasted other sessions' receipts (P1). */
@NullMarked
final class LongStatementTest {
  private static final String INSERT = "INSERT INTO t VALUES (1)";

  @ParameterizedTest
  @ValueSource(strings = {INSERT, "INSERT INTO t VALUES (3); " + INSERT})
  void itRunsAgain(String sql, @TempDir Path data) throws Exception {
    try (FaultyLinkNode node = new FaultyLinkNode(data, FormatLevel.NEWEST)) {
      node.switchOver(Duration.ZERO, List.of(_ -> {})); // The test controls a successor's clock.
      try (SqlSession blocker = node.open("mariadb");
          SqlSession session = node.open("mariadb");
          SqlSession idle = node.open("mariadb")) {
        blocker.run("CREATE TABLE t (v INT PRIMARY KEY)", "BEGIN", INSERT);
        session.run("SET innodb_lock_wait_timeout = 3600");
        CompletableFuture<String> blocked = session.start(sql);
        ProxiedCluster.await()
            .until(() -> !node.engine().lockMonitor().waits().waiters().isEmpty());
        idle.run("INSERT INTO t VALUES (2)");
        node.elapse(Duration.ofHours(1));
        node.engine().kernel().checkpointer().take();
        node.crash();
        blocked.join();
        assertThat(session.run("SELECT COUNT(*) FROM t WHERE v = 1")).isEqualTo("1");
      }
    }
  }
}
