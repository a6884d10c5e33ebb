package io.polarj.sql.locking;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Interleaved statements of several sessions, with their outcome at each isolation level.
 *
 * <p>A scenario file begins with setup statements, which run before every scenario. {@code ## name}
 * begins a scenario, and {@code A: sql} is a step of session A. {@code locks: sql} runs a statement
 * in a transaction of its own and lists its row locks. The indented lines after a step give its
 * outcome by level. A step without them succeeds at once and returns no rows.
 */
record Scenario(String name, List<String> setup, List<String> steps, String expected) {
  enum Level {
    RU("READ UNCOMMITTED"),
    RC("READ COMMITTED"),
    RR("REPEATABLE READ"),
    SE("SERIALIZABLE");

    final String sql;

    Level(String sql) {
      this.sql = sql;
    }
  }

  static List<Scenario> parse(String file) {
    List<String> parts = List.of(file.split("\n## ", -1));
    List<String> setup = parts.getFirst().lines().filter(line -> !line.startsWith("#")).toList();
    List<Scenario> scenarios = new ArrayList<>();
    for (String part : parts.subList(1, parts.size())) {
      List<String> steps = part.lines().skip(1).filter(line -> !line.startsWith(" ")).toList();
      int body = part.indexOf('\n');
      scenarios.add(new Scenario(part.substring(0, body), setup, steps, part.substring(body + 1)));
    }
    return scenarios;
  }

  /** Runs the scenario at every level and returns the text to compare with {@link #expected}. */
  String run(ScenarioRunner runner) throws SQLException {
    Map<Level, List<String>> outcomes = new LinkedHashMap<>();
    for (Level level : Level.values()) {
      outcomes.put(level, runner.run(this, level));
    }
    StringBuilder text = new StringBuilder();
    for (int step = 0; step < steps.size(); step++) {
      text.append(steps.get(step)).append('\n');
      Map<String, String> levels = new LinkedHashMap<>();
      for (Level level : Level.values()) {
        levels.merge(outcomes.get(level).get(step), level.name(), (a, b) -> a + " " + b);
      }
      levels.remove(ScenarioRunner.OK);
      levels.forEach((outcome, names) -> text.append("    " + names + " -> " + outcome + "\n"));
    }
    return text.toString();
  }
}
