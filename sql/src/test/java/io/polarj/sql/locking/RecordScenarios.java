package io.polarj.sql.locking;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Rewrites scenario files with a server's outcomes. Arguments: the JDBC URL of an empty database,
 * then the files.
 */
public final class RecordScenarios {
  /** MySQL detects deadlocks in the background, so its victims appear as waiting for a moment. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

  private RecordScenarios() {}

  public static void main(String[] arguments) throws IOException, SQLException {
    try (ScenarioRunner runner = new ScenarioRunner(arguments[0], POLL_INTERVAL)) {
      for (String name : List.of(arguments).subList(1, arguments.length)) {
        String file = Files.readString(Path.of(name));
        StringBuilder recorded = new StringBuilder(file.substring(0, file.indexOf("\n## ")));
        for (Scenario scenario : Scenario.parse(file)) {
          recorded
              .append("\n## ")
              .append(scenario.name())
              .append('\n')
              .append(scenario.run(runner));
        }
        Files.writeString(Path.of(name), recorded);
      }
    }
  }
}
