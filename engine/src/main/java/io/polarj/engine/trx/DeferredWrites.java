package io.polarj.engine.trx;

/**
 * Row changes that a statement has accepted and not yet written. The transaction writes them before
 * it takes a savepoint, reads their table or waits for a row lock.
 */
public interface DeferredWrites {
  long tableId();

  /** Equal for batches that can be pending together: those of one statement's partitions. */
  Object group();

  void write();

  /** The changes are being rolled back. */
  void discard();
}
