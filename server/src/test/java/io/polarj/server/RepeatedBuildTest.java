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
import org.junit.jupiter.params.provider.CsvSource;

/** The proxy repeats DDL that has lost its primary before it began to commit (P1). */
@NullMarked
final class RepeatedBuildTest {
  @ParameterizedTest
  @CsvSource({
    "true, CREATE INDEX i ON t (v)",
    "false, CREATE INDEX i ON t (v)",
    "true, 'ALTER TABLE t ADD KEY i (v), FORCE'",
    "false, 'ALTER TABLE t ADD KEY i (v), FORCE'"
  })
  void theClientGetsItsNormalReply(boolean crash, String ddl, @TempDir Path data) throws Exception {
    try (FaultyLinkNode node = new FaultyLinkNode(data, FormatLevel.NEWEST);
        SqlSession builder = node.open("mariadb");
        SqlSession writer = node.open("mariadb")) {
      builder.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)", "INSERT INTO t VALUES (1, 1)");
      writer.run("BEGIN", "INSERT INTO t VALUES (2, 2)");
      CompletableFuture<String> build = builder.start(ddl);
      ProxiedCluster.await()
          .until(
              () -> node.engine().status().counters().getOrDefault("Table_locks_waited", 0L) > 0);

      if (crash) {
        node.crash();
      } else {
        assertThat(node.switchOver(Duration.ofMinutes(1), List.of(_ -> {}))).isTrue();
        writer.run("COMMIT");
      }

      build.join();
      assertThat(builder.run("SELECT COUNT(*) FROM t FORCE INDEX (i) WHERE v > 0"))
          .isEqualTo(crash ? "1" : "2");
    }
  }
}
