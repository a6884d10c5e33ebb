package io.polarj.sql.session.rule;

import org.jspecify.annotations.NullMarked;

/**
 * A statement's permission to run. Closing it gives the turn to the next queued statement.
 *
 * @param hints those of the statement's rule; may be empty
 */
@NullMarked
public record Admission(String hints, Runnable release) implements AutoCloseable {
  public static final Admission NO_RULE = withoutTurn("");

  static Admission withoutTurn(String hints) {
    return new Admission(hints, () -> {});
  }

  @Override
  public void close() {
    release.run();
  }
}
