package io.polarj.storage.raft.log;

import java.util.function.Supplier;

/** Assertions that stay enabled in production. A replica stops when one fails. */
public final class Invariant {
  private Invariant() {}

  public static void check(boolean holds, String id, String detail) {
    check(holds, id, () -> detail);
  }

  /** For hot paths: builds the message only on failure. */
  public static void check(boolean holds, String id, Supplier<String> detail) {
    if (!holds) {
      throw new IllegalStateException(id + ": " + detail.get());
    }
  }
}
