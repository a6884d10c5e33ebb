package io.polarj.engine.trx;

/**
 * Row changes that a statement has accepted and not yet written. The transaction writes them before
 * it takes a savepoint, reads their table or waits for a row lock.
 */
public interface DeferredWrites {
  long tableId();

  void write();

  /** The changes are being rolled back. */
  void discard();
}
