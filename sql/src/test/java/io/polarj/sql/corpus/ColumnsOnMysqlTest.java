package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.corpus.BinarySessions.Outcome;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prepares and executes every statement of the corpus on PolarJ and on MySQL 8.4. PolarJ must
 * prepare whatever MySQL prepares and runs, and describe the result's columns in the same way, both
 * when it prepares and when it executes. {@link StatementCorpusTest} checks the values.
 */
@NullMarked
@Tag("system")
class ColumnsOnMysqlTest {
  private static final Pattern SLICE = Pattern.compile("(column-types|placeholders)\\.sql");

  @AutoClose private static PrivateMysql mysql;
  @AutoClose private static ServerFixture polarj;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    mysql = Corpus.startMysql();
    polarj = ServerFixture.start(directory);
    try (Connection connection = DriverManager.getConnection(mysql.url("mariadb"));
        Statement statement = connection.createStatement()) {
      // The raw client knows no other method.
      statement.execute("ALTER USER root@localhost IDENTIFIED WITH mysql_native_password BY ''");
    }
  }

  @TestFactory
  Stream<DynamicTest> theFilesAboutColumnsAgree() throws IOException {
    return replays(true);
  }

  @Tag("nightly")
  @TestFactory
  Stream<DynamicTest> allOtherFilesAgree() throws IOException {
    return replays(false);
  }

  private static Stream<DynamicTest> replays(boolean slice) throws IOException {
    return Corpus.files().stream()
        .filter(file -> SLICE.matcher(file.getFileName().toString()).matches() == slice)
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replay(file)));
  }

  private static void replay(Path file) throws IOException {
    List<String> wrong = new ArrayList<>();
    ColumnRules rules = new ColumnRules();
    try (BinarySessions reference = new BinarySessions(mysql.port(), Corpus.database(file));
        BinarySessions tested = new BinarySessions(polarj.port(), Corpus.database(file))) {
      for (Example example : Example.read(Files.readAllLines(file))) {
        Outcome expected = reference.run(example);
        Outcome actual = tested.run(example);
        List<String> found = new ArrayList<>();
        actual.nullDespiteFlag().forEach(column -> found.add("NULL in " + column));
        rules.next(example.sql());
        if (example.difference() == null && !example.fails()) {
          compare(rules, expected, actual, found);
        }
        found.forEach(problem ->
            wrong.add("%s:%d: %s".formatted(file.getFileName(), example.line(), problem)));
      }
    }
    assertThat(wrong.isEmpty()).as("%s", String.join("\n", wrong)).isTrue();
  }

  private static void compare(
      ColumnRules rules, Outcome expected, Outcome actual, List<String> found) {
    List<Column> announced = expected.announced();
    List<List<Column>> results = expected.results();
    if (results == null) {
      return;
    }
    if (actual.results() == null || (announced != null && actual.announced() == null)) {
      found.add("only MySQL prepares and runs it");
      return;
    }
    if (announced != null && actual.announced() != null) {
      compare("prepared", announced, actual.announced(), rules::agree, found);
    }
    if (results.size() != actual.results().size()) {
      found.add(actual.results().size() + " result sets instead of " + results.size());
    } else if (announced != null && !announced.isEmpty()) {
      compare("executed", announced, actual.results().getFirst(), rules::agree, found);
    } else {
      for (int i = 0; i < results.size(); i++) {
        compare(
            "executed", results.get(i), actual.results().get(i), ColumnRules::sameFamily, found);
      }
    }
  }

  private static void compare(
      String stage,
      List<Column> expected,
      List<Column> actual,
      BiPredicate<Column, Column> agree,
      List<String> found) {
    if (expected.size() != actual.size()) {
      found.add(
          "%s with %d columns instead of %d".formatted(stage, actual.size(), expected.size()));
      return;
    }
    for (int i = 0; i < expected.size(); i++) {
      if (!agree.test(expected.get(i), actual.get(i))) {
        found.add("%s with %s instead of %s".formatted(stage, actual.get(i), expected.get(i)));
      }
    }
  }
}
