package io.polarj.sql.operator;

/** The worker of a parallel scan gives up its part, and the session's thread repeats it. */
public final class NeedsSessionThread extends RuntimeException {
  private static final long serialVersionUID = 1;

  NeedsSessionThread(String reason) {
    super(reason, null, false, false);
  }
}
