package io.polarj.verify.statements;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.verify.differential.DifferentialCommand;
import io.polarj.verify.statements.Campaign.History;
import io.polarj.verify.statements.Campaign.Totals;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests the tester. PolarJ is its own reference, and a session variable makes the subject wrong.
 */
@Tag("heavy")
@Tag("nightly")
class CampaignTest {
  private static final String ORPHAN =
      """
      CREATE TABLE p (id INT PRIMARY KEY, note CHAR(3) DEFAULT 'a,b')
      CREATE TABLE other (a INT)
      CREATE TABLE c (id INT NOT NULL, r INT, FOREIGN KEY (r) REFERENCES p (id) ON DELETE CASCADE)
      INSERT INTO p (id) VALUES (1), (2)
      B: INSERT INTO other (a) VALUES (1)
      B: INSERT INTO c (r) VALUES (1)
      SELECT * FROM c
      B: INSERT INTO c (id, r) VALUES (1, 1), (2, 7), (3, 2)
      SELECT * FROM p
      """;

  @TempDir static Path directory;
  @AutoClose private static TestServer server;
  private static String url;
  private static String withoutForeignKeys;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeAll
  static void start() throws IOException {
    server = new TestServer(directory);
    url = server.endpoint("").url() + "?user=root";
    withoutForeignKeys = url + "&sessionVariables=foreign_key_checks=0";
  }

  private Totals run(String subject, List<History> histories) throws Exception {
    return new Campaign(subject, url, 1, new PrintStream(output, true, UTF_8)).run(histories, 8);
  }

  private static List<Step> steps(String text) {
    return text.lines().map(Step::parse).toList();
  }

  @Test
  void serverAgreesWithItselfOnEveryKind() throws Exception {
    Totals totals =
        run(
            url,
            LongStream.range(0, 16)
                .mapToObj(seed -> History.generated(HistoryKind.of(seed), seed))
                .toList());
    assertThat(output.toString(UTF_8)).isEmpty();
    assertThat(totals.statements()).isGreaterThan(16 * 15);
    assertThat(totals.refused()).isBetween(1L, totals.statements() / 3);
  }

  @Test
  void differenceIsShrunkToTheStatementsAndClausesThatCauseIt() throws Exception {
    History orphan = new History("orphan", history -> history.runAll(steps(ORPHAN)));
    assertThat(run(withoutForeignKeys, List.of(orphan)).differences()).isEqualTo(1);
    List<String> lines = output.toString(UTF_8).strip().lines().toList();
    assertThat(lines.getFirst())
        .startsWith("## orphan: INSERT gives success instead of error 1452");
    assertThat(lines.subList(1, lines.size()))
        .containsExactly(
            "CREATE TABLE p (id INT PRIMARY KEY)",
            "CREATE TABLE c (id INT, r INT, FOREIGN KEY (r) REFERENCES p (id))",
            "B: INSERT INTO c (id, r) VALUES (1, 1)");
  }

  @Test
  void onlyTheHistoryThatLosesTheReferenceTwiceIsBlamed() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    History bystander =
        new History(
            "bystander",
            history -> {
              if (attempts.incrementAndGet() == 1) {
                throw new SQLException("connection reset");
              }
              history.run("SELECT 1");
            });
    History culprit =
        new History(
            "culprit",
            _ -> {
              throw new SQLException("connection reset");
            });
    assertThat(run(url, List.of(bystander, culprit))).isEqualTo(new Totals(2, 1, 0, 0, 1));
    assertThat(output.toString(UTF_8).strip()).isEqualTo("## culprit: crashes MySQL");
  }

  @Test
  void reloadReportsValuesThatChangeAndRowsThatAreRefused() throws SQLException {
    assertThat(
            reload(
                """
                CREATE TABLE t (at TIMESTAMP, hour INT AS (HOUR(at)) STORED)
                SET time_zone = '+02:00'
                INSERT INTO t (at) VALUES ('2024-01-01 12:00:00')
                """))
        .isEqualTo("t ('2024-01-01 10:00:00', 12) became t ('2024-01-01 10:00:00', 10)");
    assertThat(
            reload(
                """
                CREATE TABLE t (a INT, g INT AS (a) STORED NOT NULL)
                INSERT IGNORE INTO t (a) VALUES (NULL)
                """))
        .startsWith("error 1048 in INSERT INTO t");
  }

  private static String reload(String history) throws SQLException {
    try (Sandbox sandbox = new Sandbox(url)) {
      new Recording(sandbox).runAll(steps(history));
      return sandbox.reloadDump().orElseThrow();
    }
  }

  @Test
  void exitCodeDistinguishesAgreementDifferencesAndBadOptions(@TempDir Path cases)
      throws IOException {
    String file =
        Files.writeString(cases.resolve("cases.txt"), "## orphan: x\n" + ORPHAN).toString();
    String empty = Files.writeString(cases.resolve("empty.txt"), "SELECT 1\n").toString();
    String reference = "--reference=" + url;
    assertThat(exitCode(url, reference, "--replay", file)).isZero();
    assertThat(exitCode(url, reference, "--histories=1", "--kind=alter")).isZero();
    assertThat(exitCode(withoutForeignKeys, reference, "--replay", file, "--shrink=0"))
        .isEqualTo(1);
    assertThat(exitCode(url, "--histories=1")).isEqualTo(2);
    assertThat(exitCode(url, reference, "--histories=0")).isEqualTo(2);
    assertThat(exitCode(url, reference, "--histories=1", "--kind=queries")).isEqualTo(2);
    assertThat(exitCode(url, reference, "--histories=1", "--threads=0")).isEqualTo(2);
    assertThat(exitCode(url, reference, "--replay", empty)).isEqualTo(2);
    assertThat(exitCode(url + "&password=wrong", reference, "--histories=1")).isEqualTo(2);
  }

  private static int exitCode(String subject, String... options) {
    return new CommandLine(new DifferentialCommand())
        .execute(
            Stream.concat(Stream.of("--url=" + subject), Stream.of(options))
                .toArray(String[]::new));
  }
}
