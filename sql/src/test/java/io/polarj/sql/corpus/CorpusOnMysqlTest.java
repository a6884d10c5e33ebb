package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays every corpus file on MySQL 8.4. A statement is marked as a difference if and only if
 * MySQL answers it differently.
 */
@Tag("system")
@Tag("nightly")
class CorpusOnMysqlTest {
  private static PrivateMysql mysql;

  @BeforeAll
  static void start() throws IOException, SQLException {
    mysql = Corpus.startMysql();
  }

  @AfterAll
  static void stop() {
    mysql.close();
  }

  @TestFactory
  Stream<DynamicTest> mysqlGivesEveryAnswerThatIsNotMarked() throws IOException {
    return Corpus.files().stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replay(file)));
  }

  private static void replay(Path file) throws IOException, SQLException {
    List<String> wrong = new ArrayList<>();
    try (Answers answers = Corpus.connect(mysql.port(), file, false)) {
      for (Example example : Example.read(Files.readAllLines(file))) {
        List<String> answer = answers.to(example);
        boolean agrees = ReferenceRules.agree(example.expected(), answer);
        if (example.difference() == null && !agrees) {
          wrong.add(example.mismatch(file, example.expected(), answer));
        } else if (example.difference() != null && agrees) {
          wrong.add(file.getFileName() + ":" + example.line() + ": marked, but MySQL agrees");
        }
      }
    }
    assertThat(wrong.isEmpty()).as("%s", String.join("\n", wrong)).isTrue();
  }
}
