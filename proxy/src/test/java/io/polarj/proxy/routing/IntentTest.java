package io.polarj.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IntentTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          READ            | select*from t
          READ            | /* app */ (SELECT 1) UNION (SELECT 2)
          READ            | WITH c AS (SELECT 1) TABLE c
          OTHER           | /*force_master*/ SELECT 1
          OTHER           | /* FORCE_PRIMARY */ START TRANSACTION READ ONLY
          WRITE           | /* SELECT */ DELETE FROM t
          OTHER           | /*!50000 DELETE FROM t WHERE id IN */ (SELECT 1)
          OTHER           | /* unterminated SELECT
          OTHER           | SELECTED
          WRITE           | COMMIT
          BEGIN           | begin work;
          BEGIN           | START TRANSACTION WITH CONSISTENT SNAPSHOT, READ WRITE
          BEGIN_READ_ONLY | START TRANSACTION READ ONLY -- comment
          OTHER           | BEGIN; DELETE FROM t; COMMIT
          OTHER           | BEGIN /*!; DELETE FROM t */
          OTHER           | START REPLICA
          """)
  void theFirstWordsGiveTheIntent(Intent expected, String sql) {
    assertThat(Intent.of(sql)).isEqualTo(expected);
  }

  @Test
  void lineCommentsEndWithTheirLine() {
    assertThat(Intent.of("-- one\n# two\n SELECT 1")).isEqualTo(Intent.READ);
    assertThat(Intent.of("BEGIN -- one\n; DROP TABLE t")).isEqualTo(Intent.OTHER);
    assertThat(Intent.of("")).isEqualTo(Intent.OTHER);
  }
}
