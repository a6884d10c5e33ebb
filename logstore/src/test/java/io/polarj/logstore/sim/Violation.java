package io.polarj.logstore.sim;

/** A broken invariant. The message begins with its ID in the README. */
final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  // Error Prone's annotations are not a dependency.
  @SuppressWarnings("AnnotateFormatMethod")
  Violation(String id, String format, Object... arguments) {
    super(id + ": " + String.format(format, arguments));
  }
}
