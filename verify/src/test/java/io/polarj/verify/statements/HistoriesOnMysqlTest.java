package io.polarj.verify.statements;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.TestServer;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.reference.PrivateMysql;
import io.polarj.verify.statements.Campaign.History;
import io.polarj.verify.statements.Campaign.Totals;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares histories of every kind with MySQL. {@code -Dpolarj.seed=N} selects other ones. */
@Tag("system")
@Tag("nightly")
class HistoriesOnMysqlTest {
  private static final long FIRST_SEED = Long.getLong("polarj.seed", 1);
  private static final int HISTORIES = 200;
  private static final int THREADS = 16;

  static Stream<IndexStructure> structures() {
    return Boolean.getBoolean("polarj.campaign")
        ? Stream.of(IndexStructure.values())
        : Stream.of(IndexStructure.BTREE);
  }

  @ParameterizedTest
  @MethodSource("structures")
  void historiesGetMysqlsAnswers(IndexStructure structure, @TempDir Path directory)
      throws Exception {

    List<History> histories =
        LongStream.range(FIRST_SEED, FIRST_SEED + HISTORIES)
            .mapToObj(seed -> History.generated(HistoryKind.of(seed), seed))
            .toList();
    try (PrivateMysql mysql = PrivateMysql.start();
        TestServer server = new TestServer(directory).using(structure)) {
      ByteArrayOutputStream cases = new ByteArrayOutputStream();
      String subject = server.endpoint("").url() + "?user=root";
      Totals totals =
          new Campaign(subject, mysql.url("mariadb"), 1, new PrintStream(cases, true, UTF_8))
              .run(histories, THREADS);
      assertThat(cases.toString(UTF_8)).isEmpty();
      assertThat(totals.statements()).isGreaterThan(15L * HISTORIES);
    }
  }
}
