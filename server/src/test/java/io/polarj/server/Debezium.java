package io.polarj.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Debezium's embedded engine with the MySQL connector, in a JVM of its own. The environment
 * variable {@code DEBEZIUM_JARS} names the directory of its libraries; see {@code .ci/debezium}.
 */
final class Debezium implements AutoCloseable {
  private static final String JARS = System.getenv("DEBEZIUM_JARS");

  private final Path directory;
  private final Process process;
  private final ObjectMapper json = new ObjectMapper();
  private final List<JsonNode> changes = new ArrayList<>();
  private long parsedBytes;

  /** It continues from the offsets in the directory, or else takes a snapshot. */
  Debezium(Path directory, int port, String user, String password)
      throws IOException, URISyntaxException {
    assumeTrue(JARS != null, "Debezium is not installed");
    this.directory = Files.createDirectories(directory);
    Files.writeString(directory.resolve("settings"), settings(port, user, password));
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                JARS + "/*",
                Path.of(Debezium.class.getResource("/binlog/PrintChanges.java").toURI()).toString(),
                "settings")
            .directory(directory.toFile())
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("changes").toFile()))
            .redirectError(directory.resolve("log").toFile())
            .start();
  }

  /** Waits for a change that passes the test, and returns all changes so far. */
  List<JsonNode> await(Predicate<JsonNode> test) throws IOException {
    try {
      return ProxiedCluster.await().until(this::changes, all -> all.stream().anyMatch(test));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(Files.readString(directory.resolve("log")), e);
    }
  }

  /** Parses the lines that were completed since the last call. */
  private List<JsonNode> changes() throws IOException {
    try (InputStream file = Files.newInputStream(directory.resolve("changes"))) {
      file.skipNBytes(parsedBytes);
      String printed = new String(file.readAllBytes(), UTF_8);
      String complete = printed.substring(0, printed.lastIndexOf('\n') + 1);
      parsedBytes += complete.getBytes(UTF_8).length;
      for (String line : complete.lines().toList()) {
        changes.add(json.readTree(line));
      }
    }
    return List.copyOf(changes);
  }

  /** Stops the engine, which stores its offsets. */
  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
    process.destroyForcibly();
  }

  private static String settings(int port, String user, String password) {
    return """
    name=test
    connector.class=io.debezium.connector.mysql.MySqlConnector
    database.hostname=127.0.0.1
    database.port=%d
    database.user=%s
    database.password=%s
    database.server.id=77
    topic.prefix=test
    include.schema.changes=false
    tombstones.on.delete=false
    converter.schemas.enable=false
    retriable.restart.connector.wait.ms=200
    offset.storage.file.filename=offsets
    offset.flush.interval.ms=0
    schema.history.internal=io.debezium.storage.file.history.FileSchemaHistory
    schema.history.internal.file.filename=history
    """
        .formatted(port, user, password);
  }
}
