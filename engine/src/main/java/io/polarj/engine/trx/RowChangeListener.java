package io.polarj.engine.trx;

import org.jspecify.annotations.NullMarked;

/**
 * Learns of each row change before any snapshot can see it. It must not wait for pages or locks.
 */
@NullMarked
public interface RowChangeListener {
  /** False while the changes are of no interest, so that they need not be decoded. */
  boolean isListening();

  /** The transaction may be about to insert, update or delete the row with that clustered key. */
  void changes(long tableId, byte[] key, long writer);

  /** Any row may have changed. */
  void changesUnknownRows();
}
