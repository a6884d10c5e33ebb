package io.polarj.bench.history;

import java.util.List;

/** The deliberate differences from MySQL that a history cannot avoid. See COMPATIBILITY.md. */
final class KnownDifferences {
  private KnownDifferences() {}

  /**
   * The lines of SHOW CREATE TABLE, without what only MySQL prints: tablespaces, introducers of
   * literals, and the quotes and parentheses that it adds to a CHECK condition.
   */
  static List<String> comparableDefinition(String definition) {
    return definition
        .replaceAll("_(utf8mb4|latin1)'", "'")
        .replaceAll(" /\\*!50100 TABLESPACE .*? \\*/", "")
        .lines()
        .map(line -> line.strip().replaceFirst(",$", ""))
        .map(KnownDifferences::comparableCheck)
        .toList();
  }

  private static String comparableCheck(String line) {
    int condition = line.indexOf(" CHECK (");
    return condition < 0
        ? line
        : line.substring(0, condition) + line.substring(condition).replaceAll("[`()]", "");
  }
}
