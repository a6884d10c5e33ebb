package io.polarj.verify.differential;

import io.polarj.verify.differential.ScratchDatabase.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compares pairs of answers, and collects the differences of one run. */
final class Findings {
  enum Check {
    INTERNAL_ERROR,
    INDEX,
    PREPARED,
    PARTITION,
    HASH_JOIN,
    BATCHES,
    REWRITES,
    REFERENCE,
    PREPARED_REFERENCE,
    ROWS_EXAMINED
  }

  record Finding(Check check, String sql, String expected, String actual) {}

  private static final int INTERNAL_ERROR = 1815;

  /** Errors about one value. Whether they occur depends on which rows a plan evaluates. */
  private static final Set<Integer> VALUE_ERRORS = Set.of(1525, 1690, 3141, 3144, 3146, 3513, 3854);

  private final List<Finding> findings = new ArrayList<>();
  private int comparisons;

  List<Finding> all() {
    return List.copyOf(findings);
  }

  /** The number of pairs of successful answers that have been compared. */
  int comparisons() {
    return comparisons;
  }

  void add(Finding finding) {
    findings.add(finding);
  }

  void compare(Check check, String sql, Answer expected, Answer actual) {
    comparisons += expected.failed() || actual.failed() ? 0 : 1;
    boolean internal = expected.error() == INTERNAL_ERROR || actual.error() == INTERNAL_ERROR;
    boolean same = expected.error() == actual.error() && expected.rows().equals(actual.rows());
    boolean planDependent =
        check != Check.REFERENCE
            && (VALUE_ERRORS.contains(expected.error()) || VALUE_ERRORS.contains(actual.error()));
    if (internal || !(same || planDependent)) {
      add(
          new Finding(
              internal ? Check.INTERNAL_ERROR : check,
              sql,
              difference(expected, actual),
              difference(actual, expected)));
    }
  }

  private static String difference(Answer answer, Answer other) {
    return answer.failed()
        ? "error " + answer.error() + " " + answer.message()
        : answer.rows().size()
            + " rows "
            + answer.rows().stream().filter(row -> !other.rows().contains(row)).limit(2).toList();
  }
}
