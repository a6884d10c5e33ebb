package io.polarj.sql.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.lex.LexerOptions;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class PlainTextsTest {
  private static final LexerOptions DEFAULT = LexerOptions.DEFAULT;

  @Test
  void aTextThatWasPlainMayHaveASecretInAnotherDatabase() {
    String sql = "INSERT INTO user VALUES ('x')";
    assertThat(PlainTexts.quoted(sql, DEFAULT, "shop")).isNotNull();
    assertThat(PlainTexts.quoted(sql, DEFAULT, "mysql")).isNull();
  }

  @Test
  void aTextThatWasPlainMayCallAFunctionInAnotherMode() {
    String sql = "SELECT 'a\\', keep(1234) -- '";
    assertThat(PlainTexts.quoted(sql, DEFAULT, null)).isNotNull();
    assertThat(PlainTexts.quoted(sql, new LexerOptions(false, true, DEFAULT.charsets()), null))
        .isNull();
  }

  @Test
  void textsWithEqualHashesStayApart() {
    for (String sql : List.of("SELECT Aa", "SELECT BB", "SELECT BB")) {
      JsonLine line = new JsonLine().put(requireNonNull(PlainTexts.quoted(sql, DEFAULT, null)));
      assertThat(new String(line.toBytes(), UTF_8)).isEqualTo("{\"statement\":\"%s\"}\n", sql);
    }
  }
}
