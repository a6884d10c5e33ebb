package io.polarj.verify.storage.history;

/** An invariant violation or a liveness failure. Ends the run. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public Violation(String invariant, String detail) {
    super(invariant + ": " + detail);
  }
}
