package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import io.polarj.server.FaultyLinkNode.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Loses each frame of a statement whose session cannot continue, and compares what its client is
 * told with the rows and files that remain (P1).
 */
@NullMarked
final class LostSessionTest {
  private static final String INSERT = "INSERT INTO t VALUES (1)";
  private static final String LOCK = "LOCK TABLES t WRITE";
  private static final String LARGE_TABLE =
      "CREATE TEMPORARY TABLE large AS SELECT REPEAT('x', 70000) c";

  /** The last statement of each commits one row, or writes one file. */
  private static final List<List<String>> SCRIPTS =
      List.of(
          List.of(LOCK, INSERT),
          List.of(LOCK, "SELECT logged()"),
          List.of(LOCK, "SELECT 1 INTO OUTFILE 'f'"),
          List.of("SET autocommit = 0", LOCK, INSERT, "COMMIT"),
          List.of(LARGE_TABLE, "SELECT logged()"),
          List.of("DO GET_LOCK(UUID(), 10)", "SELECT logged()"),
          List.of("SELECT tuned()"));

  private final Path data;
  private final Set<Integer> errors = new HashSet<>();

  LostSessionTest(@TempDir Path data) {
    this.data = data;
  }

  @Test
  void aLivingPrimaryTellsTheOutcome() throws Exception {
    eachStatementHasAKnownOutcome("mariadb", Fault.BROKEN_LINK);
  }

  @ParameterizedTest
  @CsvSource({"mysql, CRASH_AND_RESTART", "mariadb, SILENT_LINK"})
  @Tag("nightly")
  void eachStatementHasAKnownOutcome(String driver, Fault fault) throws Exception {
    try (FaultyLinkNode node = new FaultyLinkNode(data, FormatLevel.NEWEST);
        SqlSession observer = node.open(driver)) {
      observer.run(
          "CREATE TABLE t (v INT)",
          "CREATE FUNCTION logged() RETURNS INT BEGIN " + INSERT + "; RETURN 1; END",
          "CREATE FUNCTION tuned() RETURNS INT BEGIN SET GLOBAL max_connections = 99; RETURN logged(); END");

      for (List<String> script : SCRIPTS) {
        boolean failed = true;
        for (int frame = 0; failed; frame++) {
          boolean committed;
          try (SqlSession session = node.open(driver)) {
            script.subList(0, script.size() - 1).forEach(session::run);
            node.failAfter(frame, fault);
            committed = isToldOfCommit(session, script.getLast());
            failed = node.disarm();
          }
          assertThat(takeEffects(observer))
              .as("%s, frame %d", script, frame)
              .isEqualTo(committed ? 1 : 0);
        }
      }
    }
    assertThat(errors).containsExactlyInAnyOrder(1053, 1160);
  }

  private boolean isToldOfCommit(SqlSession session, String sql) {
    try (Statement statement = session.connection().createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException e) {
      errors.add(e.getErrorCode());
      assertThat(e.getMessage()).as(sql).containsPattern("has committed|no effect|was rolled back");
      return e.getErrorCode() == 1160;
    }
  }

  private int takeEffects(SqlSession observer) throws IOException {
    int rows = Integer.parseInt(observer.run("DELETE FROM t", "SELECT ROW_COUNT()"));
    return rows + (Files.deleteIfExists(data.resolve("f")) ? 1 : 0);
  }

  @Test
  void aStatementThatStillRunsCannotCommitAfterTheAnswer() throws Exception {
    try (FaultyLinkNode node = new FaultyLinkNode(data, FormatLevel.NEWEST);
        SqlSession observer = node.open("mariadb");
        SqlSession session = node.open("mariadb")) {
      observer.run("CREATE TABLE t (v INT PRIMARY KEY)", "BEGIN", INSERT);
      session.run(LARGE_TABLE);
      CompletableFuture<Boolean> committed =
          CompletableFuture.supplyAsync(
              () -> isToldOfCommit(session, INSERT), Thread.ofPlatform()::start);
      ProxiedCluster.await().until(() -> !node.engine().lockMonitor().waits().waiters().isEmpty());
      node.breakNewestLink();
      assertThat(committed.join()).isFalse();
      assertThat(node.engine().lockMonitor().waits().waiters()).isEmpty();
      observer.run("ROLLBACK");
      assertThat(takeEffects(observer)).isZero();
    }
  }
}
