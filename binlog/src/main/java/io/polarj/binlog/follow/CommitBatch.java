package io.polarj.binlog.follow;

import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.sql.session.Session;

/**
 * The applier's local transaction. It holds any number of complete source transactions and at most
 * one incomplete one, and commits only the complete ones, together with their position. That makes
 * each source transaction apply exactly once. Used by the applier's thread only.
 */
final class CommitBatch {
  /** These bound the lag that batching adds, and the time for which locks are held. */
  private static final long MIN_NANOS = 50_000_000;

  private static final long MAX_NANOS = 2_000_000_000;

  /** On slow storage, short batches would spend most of their time waiting for commits. */
  private static final int WORK_PER_COMMIT_TIME = 4;

  private final Session session;
  private final FollowerStore store;
  private final FollowerProgress progress;
  private SourcePosition committed;
  private SourcePosition complete;
  private long completeMillis;
  private Transaction transaction;
  private Savepoint incomplete;
  private long sinceNanos;
  private long limitNanos = MIN_NANOS;

  CommitBatch(
      Session session, FollowerStore store, FollowerProgress progress, SourcePosition start) {
    this.session = session;
    this.store = store;
    this.progress = progress;
    committed = start;
    complete = start;
  }

  /** The end of the last complete source transaction. */
  SourcePosition position() {
    return complete;
  }

  /** The transaction for the changes of the incomplete source transaction. */
  Transaction transaction() {
    if (incomplete == null) {
      incomplete = begin().savepoint();
    }
    return transaction;
  }

  private Transaction begin() {
    if (transaction == null) {
      session.transactions().start(false, false);
      transaction = session.transactions().require();
    }
    return transaction;
  }

  boolean hasIncompleteChanges() {
    return incomplete != null;
  }

  void discardIncomplete() {
    if (incomplete != null) {
      transaction.rollbackTo(incomplete);
      incomplete = null;
    }
  }

  /** Ends a source transaction, if there is one. {@code commitMillis} is 0 if unknown. */
  void advance(SourcePosition position, long commitMillis) {
    if (!isDirty()) {
      sinceNanos = System.nanoTime();
    }
    incomplete = null;
    complete = position;
    completeMillis = commitMillis == 0 ? completeMillis : commitMillis;
  }

  private boolean isDirty() {
    return !complete.equals(committed);
  }

  boolean isDue() {
    return isDirty() && System.nanoTime() - sinceNanos > limitNanos;
  }

  /** Commits the complete source transactions and discards the incomplete one. */
  void commit() {
    if (transaction != null && (transaction.rolledBack() || !transaction.active())) {
      return; // The engine has discarded them all, and the next attempt repeats them.
    }
    discardIncomplete();
    if (isDirty() || transaction != null) {
      store.write(begin(), complete);
      long start = System.nanoTime();
      session.transactions().complete(true, false);
      limitNanos =
          Math.clamp(WORK_PER_COMMIT_TIME * (System.nanoTime() - start), MIN_NANOS, MAX_NANOS);
      transaction = null;
      session.warnings().clear();
      committed = complete;
      progress.committed(committed, completeMillis);
    }
  }
}
