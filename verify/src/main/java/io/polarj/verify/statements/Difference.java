package io.polarj.verify.statements;

import io.polarj.verify.statements.Outcome.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A history that ends at its first difference.
 *
 * @param symptom what differs, without names and values; shrinking preserves it
 */
record Difference(List<Step> steps, String symptom, String detail) {
  static Difference inAnswer(List<Step> steps, Outcome expected, Outcome actual) {
    String symptom =
        expected.error() == actual.error()
            ? "another result"
            : summary(actual) + " instead of " + summary(expected);
    String detail =
        expected instanceof Rows(List<String> wanted) && actual instanceof Rows(List<String> got)
            ? "MySQL has %s; got %s".formatted(without(wanted, got), without(got, wanted))
            : "MySQL: %s; got %s".formatted(expected, actual);
    return new Difference(List.copyOf(steps), steps.getLast().verb() + " gives " + symptom, detail);
  }

  static Difference inDump(List<Step> steps, String change) {
    return new Difference(List.copyOf(steps), "the dump does not reload", change);
  }

  private static String summary(Outcome outcome) {
    return outcome.failed() ? "error " + outcome.error() : "success";
  }

  /** The rows that {@code others} lacks, or all rows if only the order differs. */
  private static List<String> without(List<String> rows, List<String> others) {
    List<String> rest = new ArrayList<>(rows);
    others.forEach(rest::remove);
    return rest.isEmpty() && rows.size() == others.size() ? rows : rest;
  }

  /** The heading of a case. */
  String heading(String name) {
    return "## %s: %s (%s)".formatted(name, symptom, detail.replaceAll("\\s+", " "));
  }

  /** The heading, followed by one step per line. */
  String asCase(String name) {
    return steps.stream()
        .map(Step::toString)
        .collect(Collectors.joining("\n", heading(name) + "\n", "\n"));
  }
}
