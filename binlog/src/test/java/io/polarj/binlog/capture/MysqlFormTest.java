package io.polarj.binlog.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.ast.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlFormTest {
  private static String logged(String written) {
    MySqlParser.Parsed parsed = MySqlParser.parse(written, ParserOptions.DEFAULT);
    MysqlForm form = new MysqlForm(parsed.statement(), parsed.outline());
    return (parsed.statement() instanceof Statement.Ddl
            ? form.ofDdl(null, true, false)
            : form.ofCommand())
        .toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ALTER TABLE t ENGINE=XENGINE, COLD_STORAGE=1 | ALTER TABLE t ENGINE=InnoDB
          ALTER TABLE d.t HOT_PARTITIONS 2, FORCE /* why */ | ALTER TABLE d.t FORCE /* why */
          ALTER TABLE t ADD PARTITION (PARTITION p COLD_STORAGE=1) | ALTER TABLE t ADD PARTITION (PARTITION p)
          ALTER TABLE t REBUILD PARTITION a, engine ENGINE=XENGINE COLD_STORAGE=1 | ALTER TABLE t REBUILD PARTITION a, engine
          """)
  void storageOptionsThatMysqlLacksAreRemoved(String written, String logged) {
    assertThat(logged(written)).isEqualTo(logged);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE t ADD cold_storage INT, RENAME INDEX engine TO row_format",
        "/* app */ create table count (a int check (a between 1 and 2))ENGINE=InnoDB, STATS_PERSISTENT = 0 -- end",
        "CREATE DATABASE d /*!40100 DEFAULT CHARSET latin1 */ /*!80016 DEFAULT ENCRYPTION='N' */",
        "CREATE PROCEDURE p() BEGIN CREATE TEMPORARY TABLE t (a INT NULL DEFAULT 0, d DATE DEFAULT '2020-1-1') ENGINE=MEMORY MAX_ROWS=9; INSERT INTO count (a) VALUES (1); END"
      })
  void statementsThatMysqlAcceptsStayAsWritten(String written) {
    assertThat(logged(written)).isEqualTo(written);
  }
}
