package io.polarj.server.migrate;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The report that precedes the copy. A problem prevents the migration, and a warning does not. */
final class Findings {
  private final Set<String> problems = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  void problem(String text) {
    problems.add(text);
  }

  void warning(String text) {
    warnings.add(text);
  }

  int problems() {
    return problems.size();
  }

  void print(Consumer<String> output) {
    warnings.forEach(text -> output.accept("warning: " + text));
    problems.forEach(text -> output.accept("problem: " + text));
  }
}
