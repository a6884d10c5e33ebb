package io.polarj.sql.lex;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EncryptionOptionTest {
  @Test
  void onlyTheOptionIsTurnedOff() {
    String table =
        "CREATE TABLE t (encryption CHAR DEFAULT 'Y' CHECK (encryption = 'Y')) COMMENT='Y' /*!80016 ENCRYPTION=%s */";
    assertThat(EncryptionOption.turnOff(table.formatted("'y'"), LexerOptions.DEFAULT))
        .isEqualTo(table.formatted("'N'"));
  }
}
