package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;

/**
 * A table that a transaction has opened. The transaction holds a shared metadata lock until it
 * ends, so the definition cannot change. The caller converts values to the column types and checks
 * their length and nullability. The engine checks the keys.
 */
public interface Table {
  TableDef def();

  /**
   * Looks up a row by a unique index, or returns null. {@code key} has a non-null value for each
   * index column. For a prefix index, only the prefix is compared. The key of a hidden primary
   * index is the row id.
   */
  Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode);

  /** The row of a {@link Posting}, or null. Only tables with FULLTEXT indexes need an override. */
  default Row get(Transaction transaction, EncodedKey rowKey, ReadMode mode) {
    throw new UnsupportedOperationException("table " + def().name() + " has no FULLTEXT index");
  }

  /**
   * Scans rows in index order. For a prefix index, only the prefix is compared with the range, so
   * the caller must check the complete value.
   *
   * <p>With {@code indexOnly}, the caller reads only columns of the index and the primary key that
   * can be decoded from the key. That excludes character columns, prefixes, floating-point numbers
   * and long binary columns.
   *
   * <p>For a FULLTEXT index, the bounds are the bytes of word keys and each result is a {@link
   * Posting}. For a SPATIAL index, they are cell keys, and a row is returned for each of its cells.
   */
  RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode);

  /**
   * Searches a VECTOR index by a consistent read. The cursor returns rows in no particular order,
   * until those that the caller has {@linkplain RowCursor#acceptRow accepted} probably include the
   * nearest. It ends with fewer accepted rows than the query wants only if there are no more.
   */
  @Internal
  default RowCursor nearest(
      Transaction transaction, IndexDef index, NearestQuery query, ReadMode mode) {
    throw new UnsupportedOperationException("table " + def().name() + " has no VECTOR index");
  }

  /**
   * Reads columns by a consistent read, from the node's column cache where it can. The scan returns
   * all rows in these ascending ranges of the primary key, and may return others.
   */
  @Internal
  default ColumnScan scanColumns(Transaction transaction, List<KeyRange> ranges, int[] columns) {
    throw new EngineException.NotSupported("a scan by columns of table " + def().name());
  }

  /** The size of the cache that {@link #scanColumns} uses. */
  @Internal
  default long columnCacheBytes() {
    return 0;
  }

  /**
   * Inserts a row. Throws {@code DuplicateKey}, which leaves the statement's earlier changes in
   * place until the caller rolls them back.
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

  /**
   * Adds a row index by index, and calls {@code beforeIndex} before it writes to each. The callback
   * may lock rows, and may throw; the caller then rolls back the statement.
   */
  default void insert(
      Transaction transaction, Object[] row, LockMode onDuplicate, Consumer<IndexDef> beforeIndex) {
    def().indexes().forEach(beforeIndex);
    insert(transaction, row, onDuplicate);
  }

  /** Updates a row that this transaction has read under an exclusive lock. */
  void update(Transaction transaction, Row current, Object[] row);

  /** Deletes a row that this transaction has read under an exclusive lock. */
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
   * A read-only view with exactly the changes that were committed by that time, under the current
   * definition. Only this transaction may read it, and holds back purge for it until it ends.
   * Throws {@code HistoryUnavailable}.
   */
  default Table asOf(Transaction transaction, Instant time) {
    throw new EngineException.NotSupported("AS OF on a temporary table");
  }

  /** False if this is a view of a time before the index was built. */
  default boolean canRead(IndexDef index) {
    return true;
  }

  /**
   * Narrows the reads of a partitioned table to the leaves at these ascending positions. Unless
   * {@code inIndexOrder} is set, a scan returns one leaf after the other.
   */
  default Table partitions(int[] leaves, boolean inIndexOrder) {
    throw new UnsupportedOperationException("table " + def().name() + " is not partitioned");
  }

  /**
   * @deprecated Use {@link #placedBy(ToIntFunction, Function)}. Without the rows' keys, a dropped
   *     RANGE partition can be restored only after a scan of its successor.
   */
  @Deprecated(since = "0.5")
  default Table placedBy(ToIntFunction<Object[]> placement) {
    throw new UnsupportedOperationException("table " + def().name() + " is not partitioned");
  }

  /**
   * Makes a partitioned table writable.
   *
   * @param placement gives the leaf of each new row version, and may throw before anything is
   *     written. An update to another leaf moves the row.
   * @param rangeKey gives a row's key among the RANGE bounds, for {@link
   *     RecycleBin#mayHaveRowsBelow}. An empty key is below all bounds.
   */
  default Table placedBy(ToIntFunction<Object[]> placement, Function<Object[], byte[]> rangeKey) {
    return placedBy(placement);
  }

  /**
   * Reserves {@code count} consecutive AUTO_INCREMENT values and returns the first. Unused values
   * are not reused.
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

  /** The next AUTO_INCREMENT value, without reserving it. */
  long peekAutoIncrement();

  /** The estimated number of rows. */
  long rowCountEstimate();

  /** The estimated number of rows in a range of the index. It costs index dives, not a scan. */
  long rangeEstimate(IndexDef index, KeyRange range);
}
