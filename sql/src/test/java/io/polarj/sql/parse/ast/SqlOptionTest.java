package io.polarj.sql.parse.ast;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SqlOptionTest {
  private static List<SqlOption> optionsOf(String sql) {
    return MySqlParser.parse(sql, ParserOptions.DEFAULT).outline().options().stream()
        .map(Outline.Option::kind)
        .toList();
  }

  @Test
  void theCorpusHasACaseForEveryOptionOutsideReplicationAndVectors() throws Exception {
    String script =
        Files.readString(Path.of(getClass().getResource("/statements/options.sql").toURI()))
            .replaceAll("(?m)^(#|=|differs:).*", "")
            .strip();
    assertThat(Stream.of(script.split(";")).flatMap(sql -> optionsOf(sql).stream()))
        .containsAll(
            EnumSet.complementOf(EnumSet.of(SqlOption.REPLICA_THREAD, SqlOption.VECTOR_NEIGHBORS)));
  }

  @Test
  void theThreadsOfAReplicaAreIgnoredUnlessBothAreNamed() {
    assertThat(optionsOf("STOP REPLICA SQL_THREAD")).containsExactly(SqlOption.REPLICA_THREAD);
    assertThat(optionsOf("START REPLICA IO_THREAD, SQL_THREAD")).isEmpty();
  }
}
