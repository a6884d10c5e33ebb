package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.reference.PrivateReplica;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs files of the corpus with a binary log. After each, a MySQL replica must have the same
 * contents. A campaign runs all files.
 */
@Tag("system")
class CorpusReplicatesTest {
  private static final String SLICE =
      "(foreign-keys|load-data|partial-dates|partitions-alter|temporary-tables|triggers)\\.sql";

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
  Stream<DynamicTest> aMysqlReplicaHasTheSameContents() throws IOException, URISyntaxException {
    boolean all =
        Boolean.getBoolean("polarj.campaign") || System.getProperty("polarj.corpus") != null;
    return Corpus.files().stream()
        .filter(file -> all || file.getFileName().toString().matches(SLICE))
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> replicate(file)));
  }

  private static void replicate(Path file) throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(Files.createTempDirectory(directory, ""))) {
      server.turnOnBinlog();
      try (Answers answers = Corpus.connect(server.port(), file, false)) {
        for (Example example : Example.read(Files.readAllLines(file))) {
          if (example.difference() == null) { // MySQL refuses some of the others.
            answers.to(example);
          }
        }
      }
      replica.clear();
      replica.run("CREATE DATABASE test COLLATE utf8mb4_0900_ai_ci");
      replica.follow(server.port());
      assertThat(replica.differences(server.port())).isEmpty();
    }
  }
}
