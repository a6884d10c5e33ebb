package io.polarj.storage.raft;

import java.util.function.Supplier;

/** Assertions that stay enabled in production. A replica stops when one fails. */
final class Invariant {
  private Invariant() {}

  static void check(boolean holds, String id, String detail) {
    check(holds, id, () -> detail);
  }

  /** For hot paths: builds the message only on failure. */
  static void check(boolean holds, String id, Supplier<String> detail) {
    if (!holds) {
      throw new IllegalStateException(id + ": " + detail.get());
    }
  }
}
