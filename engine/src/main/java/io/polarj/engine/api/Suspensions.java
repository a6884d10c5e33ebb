package io.polarj.engine.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Carries open transactions from a primary that is about to halt to its successor. A transaction
 * resumes with all of its changes, locks, savepoints and its snapshot, or not at all (P3).
 * Thread-safe.
 */
@Internal
@NullMarked
public interface Suspensions {
  /** No suspension has this token. */
  long NO_TOKEN = 0;

  /** A transaction between two statements. The engine does not interpret {@code sessionState}. */
  record Carried(Transaction transaction, List<Savepoint> savepoints, byte[] sessionState) {}

  /** Whether the transaction's state can be stored. Cheap enough for every statement. */
  boolean canSuspend(Transaction transaction, int savepoints);

  /**
   * Stores a transaction that {@link #canSuspend}, and returns the token for {@link #claim}. It
   * keeps its locks and its snapshot until this engine halts, and must not be used again. After an
   * exception, it still belongs to the caller.
   */
  long suspend(long session, Carried carried);

  /**
   * Takes the transaction that an earlier primary has suspended for the session, if it is complete
   * and has this token. Any other transaction of the session is rolled back.
   */
  Optional<Carried> claim(long session, long token);
}
