package io.polarj.platform;

import java.util.function.Supplier;

/**
 * Assertions that stay enabled in production. A violation is a bug, and continuing could damage
 * data. The id names a guarantee in docs/internals/GUARANTEES.md or the class that documents the
 * invariant.
 */
public final class Invariant {
  private Invariant() {}

  public static void check(boolean holds, String id, String detail) {
    if (!holds) {
      throw violation(id, detail);
    }
  }

  /** Builds the message only on failure. */
  public static void check(boolean holds, String id, Supplier<String> detail) {
    if (!holds) {
      throw violation(id, detail.get());
    }
  }

  /** The error for a caller that must fail its node instead of throwing. */
  public static IllegalStateException violation(String id, String detail) {
    return new IllegalStateException(id + ": " + detail);
  }
}
