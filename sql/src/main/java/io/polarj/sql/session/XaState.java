package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;

/** The state of a session's XA branch. A prepared branch no longer belongs to its session. */
enum XaState {
  NONE("NON-EXISTING"),
  ACTIVE("ACTIVE"),
  IDLE("IDLE"),
  /** A deadlock has rolled the branch back. The client has yet to end it. */
  ROLLBACK_ONLY("ROLLBACK ONLY");

  private final String label;

  XaState(String label) {
    this.label = label;
  }

  void require(XaState expected) {
    requireEither(expected, expected);
  }

  void requireEither(XaState one, XaState other) {
    if (this != one && this != other) {
      throw refusal();
    }
  }

  RuntimeException refusal() {
    return SqlError.XAER_RMFAIL.with(label);
  }
}
