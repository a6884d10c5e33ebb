package io.polarj.engine.table;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.ExactScan;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.column.CachedTable;
import io.polarj.engine.column.ColumnCache;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.history.FlashbackWindow;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * The rows of a table, for any transaction that holds its metadata lock. A consistent read by
 * primary key costs one descent and a visibility check. Thread-safe.
 */
public final class EngineTable implements Table {
  /** Row operation counters for SHOW STATUS. */
  public record RowCounts(
      LongAdder read, LongAdder inserted, LongAdder updated, LongAdder deleted) {
    public static RowCounts zero() {
      return new RowCounts(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
  }

  private final TableData table;
  private final Transactions transactions;
  private final VersionReader reader;
  private final RowWriter writer;
  private final FlashbackWindow window;
  private final RowCounts counts;
  private final LongAdder changedRows = new LongAdder();
  private final boolean writable;
  private final AutoIncrementSequence sequence;
  private final ColumnCache columnCache;
  private CachedTable cachedColumns;
  private volatile boolean changed = true;

  public EngineTable(
      TableData table,
      Transactions transactions,
      Definitions definitions,
      RowCounts counts,
      FlashbackWindow window,
      ColumnCache columnCache) {
    this.columnCache = columnCache;
    this.table = table;
    this.window = window;
    this.transactions = transactions;
    this.reader = new VersionReader(table, transactions, definitions);
    this.writer = new RowWriter(table);
    this.counts = counts;
    this.sequence = AutoIncrementSequence.of(table.def());
    this.writable = transactions.writable();
  }

  /** The rows changed under this definition since it was opened or last analyzed. */
  public LongAdder changedRows() {
    return changedRows;
  }

  /** Whether this is the first call, or a row has changed since the last. For one thread. */
  public boolean takeChanged() {
    boolean result = changed;
    if (result) {
      changed = false;
    }
    return result;
  }

  public RowCount rowCount() {
    return table.counters().rows;
  }

  public TableData data() {
    return table;
  }

  @Override
  public TableDef def() {
    return table.def();
  }

  public FlashbackWindow window() {
    return window;
  }

  @Override
  public Table asOf(Transaction transaction, Instant time) {
    return window.asOf(this, transaction, time);
  }

  private static EngineTransaction engine(Transaction transaction) {
    EngineTransaction own = (EngineTransaction) transaction;
    own.requireActive();
    return own;
  }

  /** The snapshot for a consistent read through that index. */
  private long snapshot(EngineTransaction transaction, IndexTree index) {
    table.requireUsable();
    long snapshot = transaction.snapshot();
    if (snapshot < index.builtLsn() || !table.existsAt(snapshot)) {
      throw new EngineException.TableChanged(def().schema() + "." + def().name());
    }
    return snapshot;
  }

  private void beginRead(EngineTransaction transaction, ReadMode mode) {
    transaction.deferral().write(table.id());
    if (mode.lock() == LockMode.NONE) {
      return;
    }
    if (!writable) {
      throw new EngineException.ReadOnly("a replica cannot lock rows; use the primary");
    }
    transaction.readNewest();
  }

  @Override
  public Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    EngineTransaction own = engine(transaction);
    beginRead(own, mode);
    IndexTree tree = table.index(index);
    for (Object value : key) {
      if (value == null) {
        return null;
      }
    }
    if (tree == table.clustered()) {
      byte[] encoded =
          table.hiddenKey() ? KeyCodec.rowIdKey((Long) key[0]) : tree.codec().prefix(key);
      Row row = getClustered(own, encoded, mode);
      if (row != null) {
        counts.read.increment();
      }
      return row;
    }
    try (RowCursor cursor = scan(own, index, KeyRange.prefix(key), false, false, mode)) {
      return cursor.next();
    }
  }

  @Override
  public Row get(Transaction transaction, EncodedKey rowKey, ReadMode mode) {
    EngineTransaction own = engine(transaction);
    beginRead(own, mode);
    return getClustered(own, rowKey.bytes(), mode);
  }

  private Row getClustered(EngineTransaction own, byte[] key, ReadMode mode) {
    if (mode.lock() != LockMode.NONE) {
      return reader.locked(own, key, mode);
    }
    long snapshot = snapshot(own, table.clustered());
    Row row;
    try {
      row = reader.read(own, snapshot, key, mode);
    } catch (EngineException e) {
      throw reader.translate(e, table.clustered(), snapshot);
    }
    reader.requireReadable(snapshot);
    return row;
  }

  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    EngineTransaction own = engine(transaction);
    beginRead(own, mode);
    IndexTree tree = table.index(index);
    if (tree != table.clustered() && (mode.lock() != LockMode.NONE || own.readsUncommitted())) {
      own.deferral().observeEntries(table.id());
    }
    long snapshot = mode.lock() == LockMode.NONE ? snapshot(own, tree) : 0;
    KeyBounds bounds = tree.codec().bounds(range);
    if (bounds.empty()) {
      return new EmptyCursor();
    }
    if (mode.lock() != LockMode.NONE) {
      ScanLocks rules =
          new ScanLocks(
              tree, tree.codec().inKeyOrder(range), bounds, reverse, mode.lock(), own.isolation());
      return ExactScan.of(
          tree.codec(),
          range,
          reverse,
          new LockingCursor(table, tree, reader, own, rules, mode, indexOnly, counts.read));
    }
    IndexCursor cursor = tree.tree().scanPrefixes(bounds, reverse, table.prefixBytes(mode));
    return ExactScan.of(
        tree.codec(),
        range,
        reverse,
        new SnapshotCursor(
            table, tree, reader, own, cursor, snapshot, indexOnly, mode, counts.read));
  }

  /** A consistent read of the rows from a clustered key on. */
  RowCursor scanFrom(EngineTransaction own, byte[] key) {
    ReadMode mode = ReadMode.SNAPSHOT;
    beginRead(own, mode);
    IndexTree tree = table.clustered();
    long snapshot = snapshot(own, tree);
    IndexCursor cursor =
        tree.tree().scanPrefixes(new KeyBounds(key, null), false, table.prefixBytes(mode));
    return new SnapshotCursor(table, tree, reader, own, cursor, snapshot, false, mode, counts.read);
  }

  @Override
  public RowCursor nearest(
      Transaction transaction, IndexDef index, NearestQuery query, ReadMode mode) {
    if (mode.lock() != LockMode.NONE) {
      throw new IllegalArgumentException("a search for the nearest rows cannot lock");
    }
    EngineTransaction own = engine(transaction);
    beginRead(own, mode);
    IndexTree tree = table.index(index);
    long snapshot = snapshot(own, table.clustered());
    if (query.count() <= 0) {
      return new EmptyCursor();
    }
    // Retraining replaces the tree without regard for open snapshots.
    if (snapshot < tree.builtLsn() || query.count() > NearestQuery.MAX_COUNT) {
      return scan(own, def().primary(), KeyRange.ALL, false, false, mode);
    }
    if (own.readsUncommitted()) {
      own.deferral().observeEntries(table.id());
    }
    return new NearestCursor(table, tree, reader, own, snapshot, query, mode, counts.read);
  }

  @Override
  public ColumnScan scanColumns(Transaction transaction, List<KeyRange> ranges, int[] columns) {
    EngineTransaction own = engine(transaction);
    beginRead(own, ReadMode.SNAPSHOT);
    IndexTree tree = table.clustered();
    List<KeyBounds> bounds =
        ranges.stream().map(tree.codec()::bounds).filter(each -> !each.empty()).toList();
    VisibleRows rows = new VisibleRows(table, reader, own, snapshot(own, tree), counts.read);
    return columnCache.scan(cachedColumns(), rows, bounds, columns);
  }

  @Override
  public long columnCacheBytes() {
    return columnCache.capacityBytes();
  }

  /** Most tables are never read by columns, and need no memory for it. */
  private synchronized CachedTable cachedColumns() {
    if (cachedColumns == null) {
      cachedColumns = new CachedTable(def(), table.rows());
    }
    return cachedColumns;
  }

  private static final class EmptyCursor implements RowCursor {
    @Override
    public Row next() {
      return null;
    }

    @Override
    public void close() {
      // Nothing is held.
    }
  }

  @Override
  public void insert(Transaction transaction, Object[] row) {
    insert(transaction, row, LockMode.EXCLUSIVE);
  }

  @Override
  public void insert(Transaction transaction, Object[] row, LockMode onDuplicate) {
    insert(transaction, row, onDuplicate, _ -> {});
  }

  @Override
  public void insert(
      Transaction transaction, Object[] row, LockMode onDuplicate, Consumer<IndexDef> beforeIndex) {
    writer.insert(writing(transaction), row, onDuplicate, beforeIndex);
    afterChange(counts.inserted);
  }

  @Override
  public void update(Transaction transaction, Row current, Object[] row) {
    writer.update(writing(transaction), versioned(current), row);
    afterChange(counts.updated);
  }

  @Override
  public void delete(Transaction transaction, Row current) {
    writer.delete(writing(transaction), versioned(current));
    afterChange(counts.deleted);
  }

  private void afterChange(LongAdder kind) {
    kind.increment();
    changedRows.increment();
    if (!changed) {
      changed = true;
    }
    table.throttle();
  }

  @Override
  public RowBatch batch(Transaction transaction, Consumer<DuplicateKey> onLateDuplicate) {
    return batch(transaction, onLateDuplicate, new Object());
  }

  /** Batches with the same {@code group} do not force each other's changes to be written. */
  public RowBatch batch(
      Transaction transaction, Consumer<DuplicateKey> onLateDuplicate, Object group) {
    BulkWriter bulk =
        new BulkWriter(table, writer, transactions, writing(transaction), onLateDuplicate, group);
    return new RowBatch() {
      @Override
      public void insert(Object[] row, Consumer<IndexDef> beforeIndex) {
        bulk.insert(row, beforeIndex);
        afterChange(counts.inserted);
      }

      @Override
      public Attempt insertOrLock(Object[] row, Consumer<IndexDef> beforeIndex) {
        Attempt attempt = bulk.insertOrLock(row, beforeIndex);
        if (attempt instanceof Attempt.Inserted) {
          afterChange(counts.inserted);
        } else if (attempt instanceof Attempt.Exists) {
          counts.read.increment();
        }
        return attempt;
      }

      @Override
      public void update(Row current, Object[] row) {
        bulk.update(versioned(current), row);
        afterChange(counts.updated);
      }

      @Override
      public void assign(Row current, int[] columns, Object[] values) {
        bulk.assign(versioned(current), columns, values);
        afterChange(counts.updated);
      }

      @Override
      public void delete(Row current) {
        bulk.delete(versioned(current));
        afterChange(counts.deleted);
      }

      @Override
      public void finish() {
        bulk.finish();
      }
    };
  }

  private EngineTransaction writing(Transaction transaction) {
    if (!writable) {
      throw new EngineException.ReadOnly("this node is a replica");
    }
    table.requireUsable();
    return engine(transaction);
  }

  private static VersionedRow versioned(Row row) {
    if (row instanceof ClusteredRow stored) {
      return stored.whole();
    }
    throw new IllegalArgumentException("the row was not returned by a read of a stored table");
  }

  @Override
  public long reserveAutoIncrement(int count) {
    return advanceAutoIncrement(next -> next + count);
  }

  @Override
  public long advanceAutoIncrement(LongUnaryOperator function) {
    if (!writable) {
      throw new EngineException.ReadOnly("this node is a replica");
    }
    return table.counters().autoIncrement.advance(function, sequence);
  }

  @Override
  public void observeAutoIncrement(long value) {
    advanceAutoIncrement(_ -> sequence.after(value));
  }

  @Override
  public long peekAutoIncrement() {
    return table.counters().autoIncrement.peek();
  }

  @Override
  public long rowCountEstimate() {
    return writable && !rowCount().unreliable()
        ? rowCount().get()
        : estimate(table.clustered(), null, null);
  }

  @Override
  public long rangeEstimate(IndexDef index, KeyRange range) {
    IndexTree tree = table.index(index);
    KeyBounds bounds = tree.codec().bounds(range);
    return bounds.empty() ? 0 : estimate(tree, bounds.low(), bounds.high());
  }

  private long estimate(IndexTree index, byte[] low, byte[] high) {
    try {
      return index.tree().estimate(low, high);
    } catch (EngineException e) {
      throw reader.translate(e, index);
    }
  }
}
