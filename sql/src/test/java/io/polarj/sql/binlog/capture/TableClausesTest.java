package io.polarj.sql.binlog.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.lex.LexerOptions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableClausesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ALTER TABLE t ENGINE=XENGINE, COLD_STORAGE=1 | ALTER TABLE t ENGINE=InnoDB, DELAY_KEY_WRITE=0
          ALTER TABLE t HOT_PARTITIONS 2 | ALTER TABLE t DELAY_KEY_WRITE=0
          ALTER TABLE t ADD PARTITION (PARTITION p COLD_STORAGE=1) | ALTER TABLE t ADD PARTITION (PARTITION p )
          ALTER TABLE t REBUILD PARTITION a, engine ENGINE=XENGINE COLD_STORAGE=1 | ALTER TABLE t REBUILD PARTITION a, engine
          ALTER TABLE t ADD cold_storage INT | ALTER TABLE t ADD cold_storage INT
          """)
  void storageOptionsThatMysqlLacksAreNeutralized(String written, String logged) {
    StatementText text = new StatementText(written, LexerOptions.DEFAULT);
    TableClauses.rewrite(text, List.of("XENGINE"));
    assertThat(text.toString().strip()).isEqualTo(logged);
  }
}
