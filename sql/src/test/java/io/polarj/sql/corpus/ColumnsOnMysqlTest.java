package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.corpus.BinarySessions.Outcome;
import io.polarj.sql.corpus.JdbcClient.Driver;
import io.polarj.sql.corpus.JdbcComparison.Pair;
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
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the result columns of PolarJ and MySQL 8.4, within the {@link ColumnRules}.
 *
 * <ul>
 *   <li>Both JDBC drivers, with both protocols, must report the same classes, values, type names
 *       and sizes for each {@link Form} over every type.
 *   <li>PolarJ must prepare each statement of the corpus that MySQL prepares and runs, with the
 *       same types and flags in the protocol. {@link StatementCorpusTest} checks those values.
 * </ul>
 */
@NullMarked
@Tag("system")
class ColumnsOnMysqlTest {
  private static final Pattern SLICE = Pattern.compile("(column-types|placeholders)\\.sql");

  /** One function needs INSTALL COMPONENT, and release 8.4 has none for vectors. */
  private static final String ABSENT_FROM_MYSQL =
      "(MYSQL_QUERY_ATTRIBUTE|DISTANCE\\(|.*VECTOR|VEC_).*";

  /**
   * CI compares one in so many expressions. The number has no factor in common with the operands'.
   */
  private static final int STRIDE = 11;

  private static final String DATABASE = "jdbc_reports";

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

  /** The drivers take turns with the expressions, and each runs every kind of query. */
  @ParameterizedTest
  @EnumSource
  void aSampleOfTheExpressionsIsReportedAsByMysql(Driver driver) throws SQLException {
    compareReports(
        driver,
        (form, number) -> {
          if (form.isQuery()) {
            return form.items();
          }
          return number % Driver.values().length != driver.ordinal()
              ? List.of()
              : IntStream.iterate(
                      number % STRIDE % form.items().size(),
                      i -> i < form.items().size(),
                      i -> i + STRIDE)
                  .mapToObj(form.items()::get)
                  .toList();
        },
        false);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void allExpressionsAreReportedAsByMysql(Driver driver) throws SQLException {
    compareReports(driver, (form, _) -> form.items(), true);
  }

  private static void compareReports(
      Driver driver, BiFunction<Form, Integer, List<List<String>>> selection, boolean complete)
      throws SQLException {
    List<String> wrong = new ArrayList<>();
    try (JdbcClient reference = new JdbcClient(driver, mysql.port(), DATABASE);
        JdbcClient tested = new JdbcClient(driver, polarj.port(), DATABASE)) {
      JdbcComparison comparison = new JdbcComparison(reference::query, tested::query);
      int number = 0;
      for (Form form : Form.all(comparison::mysqlParses)) {
        assertThat(form.items()).as("Form needs a written call of %s", form.name()).isNotEmpty();
        if (!form.name().matches(System.getProperty("polarj.forms", ".*"))) {
          continue;
        }
        List<Pair> pairs = comparison.run(form, selection.apply(form, number++));
        if (complete && pairs.isEmpty() && !form.name().matches(ABSENT_FROM_MYSQL)) {
          wrong.add("MySQL accepts no item of " + form.name());
        }
        pairs.stream()
            .filter(pair -> !ColumnRules.agree(form, pair))
            .limit(10)
            .forEach(pair -> wrong.add(form.name() + ": " + pair));
      }
    }
    assertThat(wrong.isEmpty()).as("%s", String.join("\n", wrong)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"MYSQL_TEXT", "MARIADB_TEXT"})
  void theDriversDescribeTheCatalogAsForMysql(Driver driver) throws SQLException {
    try (JdbcClient reference = new JdbcClient(driver, mysql.port(), DATABASE);
        JdbcClient tested = new JdbcClient(driver, polarj.port(), DATABASE)) {
      List<String> expected = reference.catalog();
      List<String> actual = tested.catalog();
      assertThat(actual).hasSameSizeAs(expected).hasSizeGreaterThan(1000);
      assertThat(
              IntStream.range(0, actual.size())
                  .filter(i -> !actual.get(i).equals(expected.get(i)))
                  .mapToObj(i -> actual.get(i) + " instead of " + expected.get(i)))
          .isEmpty();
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
    // MySQL describes a result again once it has chosen a plan. Either description will do.
    List<Column> planned = results.isEmpty() ? List.of() : results.getFirst();
    if (announced != null && actual.announced() != null) {
      compare("prepared", announced, planned, actual.announced(), rules::agree, found);
    }
    if (results.size() != actual.results().size()) {
      found.add(actual.results().size() + " result sets instead of " + results.size());
    } else if (announced != null && !announced.isEmpty()) {
      compare("executed", announced, planned, actual.results().getFirst(), rules::agree, found);
    } else {
      for (int i = 0; i < results.size(); i++) {
        compare(
            "executed",
            results.get(i),
            List.of(),
            actual.results().get(i),
            ColumnRules::sameFamily,
            found);
      }
    }
  }

  private static void compare(
      String stage,
      List<Column> expected,
      List<Column> planned,
      List<Column> actual,
      BiPredicate<Column, Column> agree,
      List<String> found) {
    if (expected.size() != actual.size()) {
      found.add(
          "%s with %d columns instead of %d".formatted(stage, actual.size(), expected.size()));
      return;
    }
    for (int i = 0; i < expected.size(); i++) {
      if (!agree.test(expected.get(i), actual.get(i))
          && !(i < planned.size()
              && agree.test(expected.get(i).withTypeOf(planned.get(i)), actual.get(i)))) {
        found.add("%s with %s instead of %s".formatted(stage, actual.get(i), expected.get(i)));
      }
    }
  }
}
