package io.polarj.sql.session.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.lex.LexerOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementDigestTest {
  private static StatementDigest digest(String sql) {
    return StatementDigest.of("shop", sql, LexerOptions.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select 'a', "b", x'41', 1e3 /* c */ limit 7 | SELECT ?, ?, ?, ? LIMIT ? | COM_SELECT
          (SELECT COUNT(*) FROM s.t WHERE a=-1) | (SELECT COUNT(*) FROM s.t WHERE a = ?) | COM_SELECT
          INSERT t VALUES (1,'a'),(-2,NULL) | INSERT t VALUES (...) | COM_INSERT
          WITH c AS (SELECT 1) DELETE FROM t | WITH c AS (SELECT ?) DELETE FROM t | COM_DELETE
          CREATE USER u IDENTIFIED/**/BY 'p' | CREATE USER u IDENTIFIED BY <secret> | COM_CREATE_USER
          SET PASSWORD = 'p' | SET PASSWORD <secret> | COM_SET_PASSWORD
          SET @a = _latin1'p' | SET @a = ? | COM_SET_OPTION
          CREATE UNIQUE INDEX i ON t (a) | CREATE UNIQUE INDEX i ON t (a) | COM_CREATE_INDEX
          SHOW TABLE STATUS LIKE 'p' | SHOW TABLE STATUS LIKE ? | COM_SHOW_TABLE_STATUS
          ROLLBACK TO s | ROLLBACK TO s | COM_ROLLBACK_TO_SAVEPOINT
          SELECT 'unterminated | (syntax error) | COM_OTHER
          """)
  void digestHasNoLiterals(String sql, String text, StatusCounter command) {
    assertThat(digest(sql).text()).isEqualTo(text);
    assertThat(digest(sql).command()).isEqualTo(command);
  }

  @Test
  void longStatementsHaveShortDigests() {
    assertThat(digest("INSERT t VALUES (1, 2)" + ", (3, 4)".repeat(50_000)).text())
        .hasSizeLessThan(40);
    assertThat(digest("SELECT a" + ", a".repeat(50_000)).text()).hasSizeLessThan(1100);
  }

  @Test
  void fullTableKeepsTheExpensiveDigests() {
    DigestTable table = new DigestTable();
    table.record(
        digest("SELECT expensive"),
        new SessionStatistics.Cost(1000, 0, 0, 0),
        new StatementOutcome(false, 0, 0, 0));
    for (int i = 0; i < 2 * DigestTable.MAX_DIGESTS; i++) {
      table.record(
          digest("SELECT c" + i),
          new SessionStatistics.Cost(1, 0, 0, 0),
          new StatementOutcome(false, 0, 0, 0));
    }
    assertThat(table.top(Integer.MAX_VALUE)).hasSizeLessThanOrEqualTo(DigestTable.MAX_DIGESTS);
    assertThat(table.top(1).getFirst().digest()).isEqualTo("SELECT expensive");
  }

  @Test
  void fullSlowLogIsRotated(@TempDir Path directory) {
    SlowQueryLog log = new SlowQueryLog(1);
    for (String sql : List.of("DO 1", "DO 2", "DO 3")) {
      log.append(
          directory.resolve("slow"),
          new SlowQueryLog.Entry(
              Instant.EPOCH,
              1,
              "u",
              "h",
              sql,
              digest(sql),
              new SessionStatistics.Cost(1, 0, 0, 0)));
    }
    assertThat(directory.resolve("slow")).content().containsOnlyOnce("DO").contains("DO 3");
    assertThat(directory.resolve("slow.1")).content().containsOnlyOnce("DO").contains("DO 2");
  }
}
