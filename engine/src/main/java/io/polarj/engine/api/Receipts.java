package io.polarj.engine.api;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Records that are logged atomically with commits, from which a proxy learns the outcome of a
 * command after it has lost the reply. A session has at most one: its latest. Thread-safe.
 */
@Internal
@NullMarked
public interface Receipts {
  int MAX_CONTENT_BYTES = 16 * 1024;
  int SMALL_CONTENT_BYTES = 512;

  sealed interface Lookup {}

  /**
   * A commit of a session's command. The engine does not interpret the content, but may replace one
   * of over {@link #SMALL_CONTENT_BYTES} with an empty one.
   */
  record Receipt(long session, long command, byte[] content) implements Lookup {}

  enum Missing implements Lookup {
    /** The command has committed nothing. */
    NOT_COMMITTED,
    /** Its receipt may have been discarded, or may belong to another history. */
    UNKNOWN
  }

  /**
   * Declares that no attempt of a command has committed so far. Until it commits or ends, {@link
   * #find} can then report that, however long the command runs.
   */
  void commandBegins(long session, long command);

  void commandEnded(long session);

  /** Makes the receipt a part of the transaction's commit. */
  void attach(Transaction transaction, Receipt receipt);

  /** A position that precedes every future commit. */
  LogPosition position();

  /**
   * Looks up a command that began after the position and can no longer commit. Waits until a
   * receipt is durable, and throws {@code StorageFailure} if that fails or is cancelled.
   */
  Lookup find(long session, long command, LogPosition after, BooleanSupplier cancelled);

  /** Discards the session's receipt, which will never be looked up. */
  void release(long session);

  /** Whether the engine has failed or is stopping, so that only its successor can commit. */
  boolean closing();
}
