package io.polarj.engine.api;

import io.polarj.engine.schema.IndexDef;
import java.util.function.Consumer;

/**
 * The changes that one statement makes to one table. Each method means what it does in {@link
 * Table}, but the engine may write several rows together later. That is not visible to the
 * transaction's own reads, and takes the same locks. After an exception from any method, the caller
 * rolls back the statement; a {@code DuplicateKey} affects only its own row. Not thread-safe.
 */
public interface RowBatch {
  /** The outcome of {@link #insertOrLock}. */
  sealed interface Attempt {
    Attempt INSERTED = new Inserted();
    Attempt DECLINED = new Declined();

    record Inserted() implements Attempt {}

    /** {@code row} has the new row's primary key, and is locked exclusively. */
    record Exists(Row row) implements Attempt {}

    /** Nothing has changed. The caller must use {@link Table#insert}. */
    record Declined() implements Attempt {}
  }

  /** The array must not be changed afterwards. */
  default void insert(Object[] row) {
    insert(row, _ -> {});
  }

  /** {@code beforeIndex} is called before this method returns, at least once for each index. */
  void insert(Object[] row, Consumer<IndexDef> beforeIndex);

  /**
   * For an upsert: inserts the row, or locks the one that has its primary key. It declines if that
   * needs a lock wait or the check of another unique key.
   */
  default Attempt insertOrLock(Object[] row, Consumer<IndexDef> beforeIndex) {
    return Attempt.DECLINED;
  }

  void update(Row current, Object[] row);

  /** Updates only these columns. The other elements of {@code values} are ignored. */
  default void assign(Row current, int[] columns, Object[] values) {
    update(current, current.with(columns, values));
  }

  void delete(Row current);

  /** Writes the remaining changes. The statement must call it before it reports success. */
  void finish();

  /** A batch that writes every change at once. */
  static RowBatch immediate(Table table, Transaction transaction) {
    return new RowBatch() {
      @Override
      public void insert(Object[] row, Consumer<IndexDef> beforeIndex) {
        table.insert(transaction, row, LockMode.SHARED, beforeIndex);
      }

      @Override
      public void update(Row current, Object[] row) {
        table.update(transaction, current, row);
      }

      @Override
      public void delete(Row current) {
        table.delete(transaction, current);
      }

      @Override
      public void finish() {
        // Nothing is deferred.
      }
    };
  }
}
