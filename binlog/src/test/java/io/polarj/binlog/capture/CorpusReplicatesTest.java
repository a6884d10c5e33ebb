package io.polarj.binlog.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.sql.corpus.Answers;
import io.polarj.sql.corpus.Corpus;
import io.polarj.sql.corpus.Example;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.reference.PrivateReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs files of the corpus with a binary log. After each, a MySQL replica must have the same
 * contents. A campaign runs all files.
 */
@Tag("system")
@Tag("nightly")
class CorpusReplicatesTest {
  private static final String SLICE =
      "(foreign-keys|implicit-timestamps|invalid-dates|load-data|partial-dates|partitions-alter|partitions-rows|primary-key-settings|temporary-tables|triggers)\\.sql";

  /** PolarJ gives a foreign key an index of its own where MySQL uses a multi-valued one. */
  private static final Map<String, List<String>> KNOWN_DIFFERENCES =
      Map.of(
          "multi-valued-indexes.sql",
          List.of("only the source has [multi_valued_indexes, child, id, 1, id, 1]"));

  @TempDir static Path directory;
  private static PrivateReplica replica;

  @BeforeAll
  static void start() throws IOException, SQLException {
    replica = PrivateReplica.start("--default-time-zone=+00:00");
    Corpus.loadTimeZone(replica.mysql());
  }

  @AfterAll
  static void stop() {
    replica.close();
  }

  @TestFactory
  Stream<DynamicTest> aMysqlReplicaHasTheSameContents() throws IOException {
    boolean all =
        Boolean.getBoolean("polarj.campaign") || System.getProperty("polarj.corpus") != null;
    return Corpus.files().stream()
        .filter(file -> all || file.getFileName().toString().matches(SLICE))
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replicate(file)));
  }

  private static void replicate(Path file) throws IOException, SQLException {
    try (ServerFixture server =
        ServerFixture.start(Files.createTempDirectory(directory, ""), new MysqlBinlogFormat())) {
      server.turnOnBinlog();
      try (Answers answers = Corpus.connect(server.port(), file, false)) {
        for (Example example : Example.read(Files.readAllLines(file))) {
          // MySQL refuses some statements with other differences than an ignored option.
          if (example.difference() == null
              || example.expected().getLast().startsWith("warning 1618")) {
            answers.to(example);
          }
        }
      }
      assertThat(differences(server))
          .isEqualTo(KNOWN_DIFFERENCES.getOrDefault(file.getFileName().toString(), List.of()));
    }
  }

  /** Few distinct values make the new image of one row the old image of another. */
  @Test
  void updatesWithoutAPrimaryKeyReplicate() throws IOException, SQLException {
    long seed = Long.getLong("polarj.seed", 1);
    Random random = new Random(seed);
    try (ServerFixture server =
        ServerFixture.start(Files.createTempDirectory(directory, ""), new MysqlBinlogFormat())) {
      server.turnOnBinlog();
      try (Connection connection =
              DriverManager.getConnection(
                  "jdbc:mariadb://127.0.0.1:" + server.port() + "/test?user=root");
          Statement sql = connection.createStatement()) {
        for (String key : List.of("", ", KEY (b)", ", UNIQUE (a)")) {
          for (String partitions : List.of("", " PARTITION BY HASH (a) PARTITIONS 3")) {
            String table = "t" + Integer.toHexString((key + partitions).hashCode());
            sql.execute("CREATE TABLE " + table + " (a INT, b INT" + key + ")" + partitions);
            sql.execute(
                "INSERT INTO " + table + " VALUES (0, 0), (1, 0), (2, 0), (3, 1), (NULL, 0)");
            for (int transaction = 0; transaction < 10; transaction++) {
              sql.execute("BEGIN");
              for (int step = 0; step < 10; step++) {
                sql.execute(randomUpdate(table, random));
              }
              sql.execute("COMMIT");
            }
          }
        }
      }
      assertThat(differences(server)).as("seed %d", seed).isEmpty();
    }
  }

  private static String randomUpdate(String table, Random random) {
    return "UPDATE IGNORE %s SET a = (a + %d) %% 6, b = (b + %d) %% 2 ORDER BY a %s LIMIT %d"
        .formatted(
            table,
            random.nextInt(6),
            random.nextInt(2),
            random.nextBoolean() ? "ASC" : "DESC",
            1 + random.nextInt(5));
  }

  private static List<String> differences(ServerFixture server) throws SQLException {
    replica.clear();
    replica.run("CREATE DATABASE test COLLATE utf8mb4_0900_ai_ci");
    replica.follow(server.port());
    return replica.differences(server.port());
  }
}
