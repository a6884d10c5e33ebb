package io.polarj.sql.locking;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Results, waits, deadlock victims and lock sets equal those recorded from MySQL 8.4. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LockingScenariosTest {

  private ServerFixture server;
  private ScenarioRunner runner;

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory).using(structure());
    runner =
        new ScenarioRunner(
            "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root", Duration.ofMillis(2));
  }

  @AfterAll
  void stop() throws SQLException {
    runner.close();
    server.close();
  }

  @TestFactory
  Stream<DynamicTest> anomaliesHaveMySqlsOutcome() throws IOException {
    return scenarios("anomalies.txt");
  }

  @TestFactory
  Stream<DynamicTest> statementsLockWhatMySqlLocks() throws IOException {
    return scenarios("lock-sets.txt");
  }

  @TestFactory
  Stream<DynamicTest> rangesLockWhatMySqlLocks() throws IOException {
    return scenarios("ranges.txt");
  }

  @TestFactory
  Stream<DynamicTest> statementsWaitWhereMySqlWaits() throws IOException {
    return scenarios("waits.txt");
  }

  @TestFactory
  Stream<DynamicTest> storedProgramsLockAsInMySql() throws IOException {
    return scenarios("programs.txt");
  }

  @TestFactory
  Stream<DynamicTest> foreignKeysLockAsInMySql() throws IOException {
    return scenarios("foreign-keys.txt");
  }

  private Stream<DynamicTest> scenarios(String name) throws IOException {
    try (InputStream in = Scenario.class.getResourceAsStream("/locking/" + name)) {
      return Scenario.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)).stream()
          .map(scenario ->
              DynamicTest.dynamicTest(
                  scenario.name(),
                  () -> assertThat(scenario.run(runner)).isEqualTo(scenario.expected())));
    }
  }
}
