package io.polarj.binlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.corpus.Answers;
import io.polarj.sql.corpus.Corpus;
import io.polarj.sql.corpus.Example;
import io.polarj.sql.corpus.ReferenceRules;
import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the part of the statement corpus that needs this module. */
@NullMarked
class ChecksumTableTest {
  private static final Path FILE = Path.of("src/test/resources/checksums.sql");

  @Test
  void checksumsAreAsRecorded(@TempDir Path directory) throws Exception {
    try (ServerFixture server = ServerFixture.start(directory, new MysqlBinlogFormat())) {
      replay(server.port(), false, List::equals);
      replay(server.port(), true, List::equals);
    }
  }

  @Test
  @Tag("system")
  void recordedChecksumsAreThoseOfMysql() throws Exception {
    try (PrivateMysql mysql = Corpus.startMysql()) {
      replay(mysql.port(), false, ReferenceRules::agree);
    }
  }

  private static void replay(
      int port, boolean prepared, BiPredicate<List<String>, List<String>> agree) throws Exception {
    try (Answers answers = Corpus.connect(port, FILE, prepared)) {
      for (Example example : Example.read(Files.readAllLines(FILE))) {
        assertThat(answers.to(example))
            .as("%s", example)
            .matches(answer -> agree.test(example.expected(), List.copyOf(answer)));
      }
    }
  }
}
