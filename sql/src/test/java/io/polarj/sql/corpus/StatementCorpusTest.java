package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every file of {@code statements/} runs against a whole server, once as text and once prepared,
 * and each statement must be answered as the file says. The prepared run has no work memory, so
 * every buffer spills. A third run uses LSM tables. {@link CorpusOnMysqlTest} checks the same
 * answers against MySQL.
 */
class StatementCorpusTest {
  private static final Pattern STORAGE_FILES =
      Pattern.compile(
          "alter-in-place|bulk|changes|foreign-keys|full-text|online|prefixes|row-writes|transactions");

  private static final Pattern QUERY_FILES =
      Pattern.compile("aggregat|fixed-values|group|joins|subquer");

  /** As in MySQL, the warnings about syntax come with the preparation, which has no answer here. */
  private static final Pattern AT_PREPARATION =
      Pattern.compile("warning (1287|1681|3719|3720|3778|3962|4079):");

  /** A reason for which an answer may differ from the recorded one. */
  private interface Allowance {
    Allowance NONE = (_, _, _) -> false;

    boolean allows(String sql, List<String> answer, List<String> expected);
  }

  @TempDir static Path directory;
  private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @TestFactory
  Stream<DynamicTest> statementsAreAnsweredAsWritten() throws IOException {
    Integer clusterPort = Integer.getInteger("polarj.corpus.port");
    if (clusterPort != null) {
      return onRunningCluster(clusterPort);
    }
    return Corpus.files().stream()
        .flatMap(file ->
            Stream.of(false, true)
                .map(prepared ->
                    DynamicTest.dynamicTest(
                        file.getFileName() + (prepared ? " prepared" : " as text"),
                        () ->
                            run(
                                server,
                                file,
                                prepared,
                                prepared ? StatementCorpusTest::shortened : line -> line))));
  }

  /** Outside a campaign, and without a selection of files, only those that are about storage. */
  @Tag("system")
  @TestFactory
  Stream<DynamicTest> lsmTablesGiveTheSameAnswers(@TempDir Path other) throws IOException {
    boolean all =
        Boolean.getBoolean("polarj.campaign") || System.getProperty("polarj.corpus") != null;
    ServerFixture lsm = ServerFixture.start(other).using(IndexStructure.LSM);
    return Corpus.files().stream()
        .filter(file -> all || STORAGE_FILES.matcher(file.getFileName().toString()).lookingAt())
        .map(file ->
            DynamicTest.dynamicTest(
                file.getFileName() + " on XENGINE",
                () -> run(lsm, file, false, line -> line.replace("XENGINE", "InnoDB"))))
        .onClose(lsm::close);
  }

  /** Outside a campaign, and without a selection of files, only those that are about queries. */
  @TestFactory
  Stream<DynamicTest> batchesGiveTheSameAnswers(@TempDir Path other) throws IOException {
    boolean all =
        Boolean.getBoolean("polarj.campaign") || System.getProperty("polarj.corpus") != null;
    ServerFixture batches = ServerFixture.start(other);
    batches.define("polarj_batch_execution", BatchMode.FORCED);
    return Corpus.files().stream()
        .filter(file -> all || QUERY_FILES.matcher(file.getFileName().toString()).find())
        .flatMap(file ->
            Stream.of(1L << 28, 0L)
                .map(memory ->
                    DynamicTest.dynamicTest(
                        file.getFileName() + " on batches" + (memory == 0 ? " without memory" : ""),
                        () -> {
                          batches.define("polarj_work_memory", memory);
                          compare(
                              batches.port(),
                              StatementCorpusTest::followsFromPlan,
                              file,
                              false,
                              line -> line);
                        })))
        .onClose(batches::close);
  }

  /** For a new cluster in any storage mode, whose primary listens on that port of this host. */
  private static Stream<DynamicTest> onRunningCluster(int port) throws IOException {
    return Corpus.files().stream()
        .map(file ->
            DynamicTest.dynamicTest(
                file.getFileName() + " on port " + port,
                () ->
                    compare(
                        port, Allowance.NONE, file, false, StatementCorpusTest::withoutServerId)));
  }

  /** {@code normalize} applies to the lines of both the expected and the actual answers. */
  private static void run(
      ServerFixture server, Path file, boolean prepared, UnaryOperator<String> normalize)
      throws Exception {
    server.define("polarj_work_memory", prepared ? 0L : 1L << 28);
    Allowance allowance =
        server.structure() == IndexStructure.LSM
            ? StatementCorpusTest::followsFromEngine
            : Allowance.NONE;
    compare(server.port(), allowance, file, prepared, normalize);
  }

  private static void compare(
      int port, Allowance allowance, Path file, boolean prepared, UnaryOperator<String> normalize)
      throws Exception {
    List<String> wrong = new ArrayList<>();
    Predicate<String> compared = line -> !prepared || !AT_PREPARATION.matcher(line).lookingAt();
    try (Answers answers = Corpus.connect(port, file, prepared)) {
      for (Example example : Example.read(Files.readAllLines(file))) {
        List<String> answer = answers.to(example).stream().filter(compared).map(normalize).toList();
        List<String> expected =
            example.expected().stream().filter(compared).map(normalize).toList();
        if (!answer.equals(expected) && !allowance.allows(example.sql(), answer, expected)) {
          wrong.add(example.mismatch(file, expected, answer));
        }
      }
    }
    assertThat(wrong.isEmpty()).as(String.join("\n", wrong)).isTrue();
  }

  /** The engines differ in sizes, and in costs, which decide the order of unordered rows. */
  private static boolean followsFromEngine(String sql, List<String> answer, List<String> expected) {
    return sql.toUpperCase(Locale.ROOT).contains("DATA_LENGTH")
        || differsOnlyInOrder(sql, answer, expected);
  }

  /** Some statements show the plan, or count the rows that it reads. */
  private static boolean followsFromPlan(String sql, List<String> answer, List<String> expected) {
    return sql.toUpperCase(Locale.ROOT).matches("(?s)(EXPLAIN|DESC).*SELECT.*|.*HANDLER_READ.*")
        || differsOnlyInOrder(sql, answer, expected);
  }

  private static boolean differsOnlyInOrder(
      String sql, List<String> answer, List<String> expected) {
    return !sql.toUpperCase(Locale.ROOT).contains("ORDER BY")
        && answer.stream().sorted().toList().equals(expected.stream().sorted().toList());
  }

  /** SHOW EVENTS has the server's ID after an event's status, and each cluster has its own. */
  private static String withoutServerId(String line) {
    return line.replaceAll("(ENABLED|DISABLED) \\| \\d+ ", "$1 | 1 ");
  }

  /** The binary protocol omits trailing zeros from fractional seconds. */
  private static String shortened(String line) {
    return line.replaceAll("(:\\d\\d(?:\\.\\d*[1-9])?)\\.?0*(?= \\||$)", "$1");
  }
}
