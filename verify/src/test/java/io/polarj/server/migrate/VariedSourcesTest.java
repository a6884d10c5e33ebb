package io.polarj.server.migrate;

import static io.polarj.server.migrate.Servers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import io.polarj.reference.MysqlRelease;
import io.polarj.reference.PrivateMysql;
import io.polarj.verify.statements.TableWorkload;
import io.polarj.verify.statements.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows sources that differ from PolarJ in product, time zone, sql_mode, letter case and
 * character sets. PolarJ must have the source's definitions and rows, or stop at a DDL statement.
 * {@code -Dpolarj.histories=N} and {@code -Dpolarj.seed=N} select the generated histories.
 */
@Tag("system")
@Tag("nightly")
class VariedSourcesTest {
  private static final long FIRST_SEED = Long.getLong("polarj.seed", 1);
  private static final int HISTORIES =
      Integer.getInteger("polarj.histories", Boolean.getBoolean("polarj.campaign") ? 2000 : 30);
  private static final String IGNORE_CASE = "--lower-case-table-names=1";
  private static final String TRUST_FUNCTIONS = "--log-bin-trust-function-creators";
  private static final Pattern TABLE =
      Pattern.compile("(?<=\\b(?:TABLE|INTO|FROM|REFERENCES) )[a-z]+\\b");

  @TempDir static Path directory;
  private static final List<AutoCloseable> SERVERS = new ArrayList<>();

  /** The ports, by the names that the file of cases uses. */
  private static final Map<String, Integer> SOURCES = new HashMap<>();

  private static int port;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    SOURCES.put(
        "mariadb",
        started(
                new PrivateMariadb(
                    directory.resolve("mariadb"),
                    Map.of("TZ", "Australia/Sydney"),
                    TRUST_FUNCTIONS))
            .port());
    // No region has these rules.
    SOURCES.put(
        "odd",
        started(
                new PrivateMariadb(
                    directory.resolve("odd"),
                    Map.of("TZ", "AAA-3BBB,M5.2.0,M8.2.0"),
                    IGNORE_CASE,
                    TRUST_FUNCTIONS))
            .port());
    for (MysqlRelease release : MysqlRelease.values()) {
      SOURCES.put(
          release == MysqlRelease.V8_4 ? "mysql" : "mysql9",
          started(
                  PrivateMysql.startWithBinlog(
                      release,
                      1,
                      Map.of("TZ", "Europe/Berlin"),
                      IGNORE_CASE,
                      TRUST_FUNCTIONS,
                      "--secure-file-priv=" + directory))
              .port());
    }
    port = started(new TestNode(directory.resolve("polarj"))).port();
  }

  private static <T extends AutoCloseable> T started(T server) {
    SERVERS.add(server);
    return server;
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable server : SERVERS.reversed()) {
      server.close();
    }
  }

  @TestFactory
  List<DynamicTest> statementsGiveTheSourcesResultOrStop() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    String file = Files.readString(Path.of("src/test/resources/migration/sources.txt"));
    for (String text : Splitter.on("\n== ").splitToStream(file).skip(1).toList()) {
      List<String> lines = text.lines().filter(line -> !line.isEmpty()).toList();
      List<String> head = Splitter.on(": ").splitToList(lines.getFirst());
      List<String> script =
          lines.stream().skip(1).filter(line -> !line.startsWith("stops: ")).toList();
      for (String source : Splitter.on(' ').split(head.getFirst())) {
        tests.add(
            dynamicTest(
                source + ": " + head.getLast(),
                () -> runCase(SOURCES.get(source), script, marked(lines, "stops: "))));
      }
    }
    return tests;
  }

  private static List<String> marked(List<String> lines, String mark) {
    return lines.stream()
        .filter(line -> line.startsWith(mark))
        .map(line -> line.substring(mark.length()))
        .toList();
  }

  /** Each of the {@code stops} is a statement and a cause. They run in turn after the script. */
  private static void runCase(int source, List<String> script, List<String> stops)
      throws SQLException {
    run(port, "STOP REPLICA", "DROP DATABASE IF EXISTS d");
    run(source, "DROP DATABASE IF EXISTS d", "DROP DATABASE IF EXISTS ops");
    followFromNow(source, "d");
    run(source, "CREATE DATABASE d", "CREATE DATABASE ops");
    try (Connection connection = TestNode.connect(source, "root", "");
        Statement session = connection.createStatement()) {
      session.execute("USE d");
      session.execute("SET time_zone = DEFAULT, sql_mode = DEFAULT");
      for (String line : script) {
        if (!line.startsWith("both: ")) {
          session.execute(line.replace("$FILE", directory.resolve("rows" + source).toString()));
        }
      }
      assertThat(catchUp(source)).isEmpty();
      assertThat(differences(source, "d", marked(script, "both: "))).isEmpty();
      for (String stop : stops) {
        List<String> parts = Splitter.on(" -> ").splitToList(stop);
        List<String> before = DatabaseImage.of(port, "d", List.of());
        for (String sql : Splitter.on("; ").split(parts.getFirst())) {
          session.execute(sql);
        }
        assertThat(catchUp(source).replaceFirst("(?s).*the event ends", ""))
            .as(stop)
            .contains(parts.getLast(), "copy the data again");
        assertThat(DatabaseImage.of(port, "d", List.of())).isEqualTo(before);
        followFromNow(source, "d");
      }
    }
  }

  @Test
  void generatedHistoriesGiveTheSourcesResultOrStop() throws SQLException {
    List<Long> failures = new ArrayList<>();
    int stops = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed).split();
      String name = pick(random, "mysql", "mysql9", "mariadb", "mariadb", "odd");
      int source = SOURCES.get(name);
      Variant variant = variant(random, name);
      try (TableWorkload load =
          new TableWorkload("jdbc:mariadb://127.0.0.1:" + source + "/?user=root", variant)) {
        followFromNow(source, load.database());
        String history = String.join(";\n", load.run(seed));
        String error = catchUp(source);
        String wrong = error.isEmpty() ? differences(source, load.database(), List.of()) : error;
        if (isAllowedStop(error, name)) {
          stops++;
          System.out.printf("seed %d stops on %s: %s%n", seed, name, error);
        } else if (!wrong.isEmpty()) {
          failures.add(seed);
          System.out.printf(
              "seed %d fails on %s, %s, %s%n%s%n%s%n",
              seed, name, variant.collation(), variant.settings(), history, wrong);
        }
        run(port, "STOP REPLICA", "DROP DATABASE IF EXISTS " + load.database());
      }
    }
    System.out.printf("%d histories, %d stops, %d failures%n", HISTORIES, stops, failures.size());
    assertThat(failures).as("failed seeds").isEmpty();
    assertThat(stops).as("stops").isLessThanOrEqualTo(5 + HISTORIES / 5);
  }

  @Test
  void cascadesThatMysql9LogsGiveItsRows() throws SQLException {
    int source = SOURCES.get("mysql9");
    List<String> failures = new ArrayList<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      runCase(source, List.of(), List.of());
      List<String> history = new CascadeHistory(seed).statements();
      try (Client session = TestNode.connect(source)) {
        session.execute("USE d");
        assertThat(history.stream().filter(sql -> session.refusal(sql).isPresent()).toList())
            .noneMatch(sql -> sql.startsWith("CREATE"));
      }
      String error = catchUp(source);
      String wrong = error.isEmpty() ? differences(source, "d", List.of()) : error;
      if (!wrong.isEmpty()) {
        failures.add("seed " + seed + ": " + wrong);
        System.out.printf("seed %d: %s;%n", seed, String.join("; ", history));
      }
    }
    assertThat(failures).isEmpty();
  }

  /** MariaDB also accepts DDL that MySQL and PolarJ refuse. */
  private static boolean isAllowedStop(String error, String source) {
    return error.matches(
        "(?s)"
            + (source.startsWith("mysql") ? "1593" : "\\d+")
            + " Cannot apply '(CREATE|ALTER).*skip the transaction");
  }

  private static Variant variant(SplittableRandom random, String source) {
    String rounding =
        source.startsWith("mysql") ? "TIME_TRUNCATE_FRACTIONAL" : "TIME_ROUND_FRACTIONAL";
    String settings =
        "character_set_client = %s, collation_connection = %s, time_zone = '%s', sql_mode = %s, binlog_row_image = %s, auto_increment_increment = %s"
            .formatted(
                pick(random, "utf8mb4", "utf8mb4", "latin1"),
                pick(random, "utf8mb4_general_ci", "utf8mb4_bin", "latin1_swedish_ci"),
                pick(random, "SYSTEM", "SYSTEM", "+05:30", "-08:00"),
                pick(
                    random,
                    "DEFAULT",
                    "''",
                    "TRADITIONAL",
                    "'NO_BACKSLASH_ESCAPES,NO_AUTO_VALUE_ON_ZERO'",
                    "NO_UNSIGNED_SUBTRACTION",
                    rounding),
                pick(random, "'FULL'", "MINIMAL", "NOBLOB"),
                pick(random, "1", "1", "1", "3"));
    String day = pick(random, "2000-02-29", "2000-07-29");
    // MariaDB's partial images omit the columns that REPLACE resets.
    String replace =
        source.startsWith("mysql") ? "$0" : "SET STATEMENT binlog_row_image = 'FULL' FOR $0";
    // The driver disconnects if it learns of another client character set.
    return new Variant(
        pick(
            random,
            "utf8mb4_general_ci",
            "utf8mb4_unicode_ci",
            "utf8mb3_general_ci",
            "latin1_swedish_ci",
            "latin2_general_ci",
            "utf8mb4_bin"),
        "session_track_system_variables = '', " + settings,
        sql ->
            TABLE
                .matcher(sql.replace("2000-02-29", day).replaceFirst("^REPLACE", replace))
                .replaceAll(table ->
                    source.equals("mariadb") || random.nextBoolean()
                        ? table.group()
                        : table.group().toUpperCase(Locale.ROOT)));
  }

  private static String pick(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void comparisonFindsChangedRowsAndDefinitions() throws SQLException {
    int source = SOURCES.get("mariadb");
    for (String damage :
        List.of(
            "UPDATE t SET a = 'X'",
            "INSERT INTO t VALUES ('x')",
            "ALTER TABLE t MODIFY a CHAR(2)",
            "ALTER TABLE t ADD KEY (a)",
            "ALTER TABLE t ADD CHECK (a > '')")) {
      runCase(
          source, List.of("CREATE TABLE t (a CHAR(1))", "INSERT INTO t VALUES ('x')"), List.of());
      run(port, "USE d", damage);
      assertThat(differences(source, "d", List.of())).as(damage).isNotEmpty();
    }
  }

  @Test
  void dropOfANameThatHasAnotherCaseHereStops() throws SQLException {
    int source = SOURCES.get("odd");
    runCase(source, List.of("CREATE TABLE t (a INT)"), List.of());
    run(port, "RENAME TABLE d.t TO d.T");
    run(source, "DROP TABLE d.t");
    assertThat(catchUp(source)).contains("another letter case");
  }

  private static void followFromNow(int source, String database) {
    run(
        port,
        "STOP REPLICA",
        "RESET REPLICA ALL",
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_PORT = "
            + source
            + ", "
            + Servers.end(source).fileOptions(),
        "CHANGE REPLICATION FILTER REPLICATE_DO_DB = (" + database + ")",
        "START REPLICA");
  }

  /** Returns the error of replication, or empty if it has reached the end of the source's log. */
  private static String catchUp(int source) {
    long end = Servers.end(source).offset();
    BooleanSupplier reached =
        () -> Long.parseLong(Servers.status(port).get("Exec_Source_Log_Pos")) >= end;
    Servers.await(() ->
        reached.getAsBoolean() || Servers.status(port).get("Replica_SQL_Running").equals("No"));
    return reached.getAsBoolean() ? "" : Servers.problem(port);
  }

  private static String differences(int source, String database, List<String> probes)
      throws SQLException {
    Multiset<String> there = HashMultiset.create(DatabaseImage.of(source, database, probes));
    Multiset<String> here = HashMultiset.create(DatabaseImage.of(port, database, probes));
    return there.equals(here)
        ? ""
        : "only the source has %s\nonly PolarJ has %s"
            .formatted(Multisets.difference(there, here), Multisets.difference(here, there));
  }
}
