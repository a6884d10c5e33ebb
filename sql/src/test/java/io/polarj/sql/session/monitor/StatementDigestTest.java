package io.polarj.sql.session.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.lex.Digest;
import io.polarj.sql.lex.LexerOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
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
  void hashCoversAllTokensButNoValue() {
    String columns = "SELECT a" + ", a".repeat(5000);
    assertThat(digest(columns + " FROM t")).isNotEqualTo(digest(columns + " FROM u"));
    assertThat(digest("UPDATE t SET password = 1 WHERE a = 1"))
        .isNotEqualTo(digest("UPDATE t SET password = 1 WHERE b = 1"));
    assertThat(digest("SELECT a - 1")).isNotEqualTo(digest("SELECT a + 1"));
    assertThat(digest("SET PASSWORD = one")).isEqualTo(digest("SET PASSWORD = two"));
    assertThat(digest("INSERT t VALUES (1, NOW())" + ", (-2, NOW())".repeat(5000)))
        .isEqualTo(digest("insert t values(?, NOW());"));
    assertThat(digest("SELECT a IN (1" + ", -2".repeat(5000) + ")"))
        .isEqualTo(digest("SELECT a IN(NULL)"));
  }

  /** Stored rules have the hash. */
  @Test
  void hashIsTheRecordedOne() {
    assertThat(digest("select a, Count(*) from `t` where b in (1, -2) and c = - 3 limit 4;").hash())
        .isEqualTo("d703393849cc27e42a54884ea3bf6998ff9f7551932a3002f23a1a05c6e9a4b7");
  }

  /** Rules match a text statement by its key in the plan cache. */
  @Test
  void keyOfThePlanCacheHasTheDigestOfItsStatement() {
    List<String> tokens =
        List.of(
            ("- - + * = ( ( ) ) , , 1 2.5 1e3 'a' x'41' TRUE NULL a t.b `c` @v AND OR NOT BETWEEN"
                    + " LIKE IN WHERE ON THEN ELSE WHEN INTERVAL SELECT FROM LIMIT VALUES DATE")
                .split(" "));
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder sql = new StringBuilder("DELETE FROM t WHERE");
      random
          .ints(1 + random.nextInt(8), 0, tokens.size())
          .forEach(token -> sql.append(' ').append(tokens.get(token)));
      assertThat(digest(Digest.of(sql.toString(), LexerOptions.DEFAULT).text()))
          .as("%s", sql)
          .isEqualTo(digest(sql.toString()));
    }
  }

  @Test
  void fullTableKeepsTheExpensiveDigests() {
    DigestTable table = new DigestTable();
    table.record(
        digest("SELECT expensive"),
        new SessionStatistics.Cost(1000, 0, 0, 0, StatementTimes.NONE),
        new StatementOutcome(false, 0, 0, 0));
    for (int i = 0; i < 2 * DigestTable.MAX_DIGESTS; i++) {
      table.record(
          digest("SELECT c" + i),
          new SessionStatistics.Cost(1, 0, 0, 0, StatementTimes.NONE),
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
              new SessionStatistics.Cost(1, 0, 0, 0, StatementTimes.NONE)));
    }
    assertThat(directory.resolve("slow")).content().containsOnlyOnce("DO").contains("DO 3");
    assertThat(directory.resolve("slow.1")).content().containsOnlyOnce("DO").contains("DO 2");
  }
}
