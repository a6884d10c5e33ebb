package io.polarj.engine.api;

import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * A table opened in a transaction; the transaction holds the table's metadata lock in shared mode
 * to its end, so the definition does not change under it. Values given are already converted to the
 * columns' types and checked for length and NULL; the engine checks keys.
 */
public interface Table {
  TableDef def();

  /**
   * The row with that key of a unique index, or null. {@code key} has a value for each index
   * column, none null. Of a column that the index has a prefix of, only the prefix is compared. The
   * key of a hidden primary index is the row id.
   */
  Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode);

  /** The row of a {@link Posting}, or null. Only tables with FULLTEXT indexes need an override. */
  default Row get(Transaction transaction, EncodedKey rowKey, ReadMode mode) {
    throw new UnsupportedOperationException("table " + def().name() + " has no FULLTEXT index");
  }

  /**
   * Rows in index order. Of a column that the index has a prefix of, only the prefix is compared
   * with the range, so the caller compares the whole value. {@code indexOnly}: only columns of the
   * index and of the primary key will be asked for, and of these only such whose key is the whole
   * value: no characters, no prefixes, no floating point numbers.
   *
   * <p>For a FULLTEXT index, the bounds are the bytes of word keys and each result is a {@link
   * Posting}.
   */
  RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode);

  /**
   * Adds a row. Throws {@code DuplicateKey}; what the statement did before stays until it is rolled
   * back.
   */
  void insert(Transaction transaction, Object[] row);

  /**
   * Adds a row. A record with the same unique key stays locked in mode {@code onDuplicate}. A
   * caller that will change the duplicate passes {@code EXCLUSIVE}, because lock upgrades can
   * deadlock.
   */
  default void insert(Transaction transaction, Object[] row, LockMode onDuplicate) {
    insert(transaction, row);
  }

  /** Changes the row that was read under an exclusive lock by this transaction. */
  void update(Transaction transaction, Row current, Object[] row);

  /** Deletes the row that was read under an exclusive lock by this transaction. */
  void delete(Transaction transaction, Row current);

  /**
   * Begins a statement's changes. A deferred insert can find that another transaction has inserted
   * its key in the meantime. The row is then discarded and reported to {@code onLateDuplicate},
   * which may throw to fail the statement.
   */
  default RowBatch batch(Transaction transaction, Consumer<DuplicateKey> onLateDuplicate) {
    return RowBatch.immediate(this, transaction);
  }

  /**
   * Reserves {@code count} successive AUTO_INCREMENT values and returns the first. Never given
   * back.
   */
  long reserveAutoIncrement(int count);

  /** Raises the counter above a value that was given explicitly. */
  void observeAutoIncrement(long value);

  /**
   * Atomically raises the AUTO_INCREMENT counter to the function's result, if that is higher, and
   * returns the previous counter. Values are unsigned. The function may be called repeatedly.
   */
  default long advanceAutoIncrement(LongUnaryOperator function) {
    synchronized (this) {
      long previous = peekAutoIncrement();
      observeAutoIncrement(function.applyAsLong(previous) - 1);
      return previous;
    }
  }

  /** What AUTO_INCREMENT would give next. */
  long peekAutoIncrement();

  /** An estimate, for the planner. */
  long rowCountEstimate();

  /** An estimate of how many rows the range of that index holds; cheap (a dive, no scan). */
  long rangeEstimate(IndexDef index, KeyRange range);
}
