package io.polarj.server.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementSplitter;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ScriptSplitterTest {
  private static final List<String> PIECES =
      List.of(
          "a",
          "\n",
          "1--1",
          "''",
          "';'",
          "'a'';'",
          "'\\';'",
          "'\\\\'",
          "'\\\n;\n'",
          "\"';\"",
          "`;\\`",
          "`a``;`",
          "/* ';\n */",
          "-- ';\n",
          "--\n",
          "#;\"\n");

  private final Random random = new Random(1);

  private String statement() {
    return random
        .ints(5, 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining(" ", "DO ", " z"));
  }

  @Test
  void clientAndServerRecoverTheStatementsOfAScript() {
    for (int round = 0; round < 1000; round++) {
      List<String> statements = Stream.generate(this::statement).limit(3).toList();
      String script = String.join(";", statements) + ";";
      ScriptSplitter client = new ScriptSplitter(() -> true);
      assertThat(script.lines().flatMap(line -> client.add(line).stream()))
          .map(ScriptSplitter.Statement::sql)
          .isEqualTo(statements);
      assertThat(StatementSplitter.split(script, LexerOptions.DEFAULT)).isEqualTo(statements);
    }
  }
}
