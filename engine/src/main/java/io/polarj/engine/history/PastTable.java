package io.polarj.engine.history;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.trx.EngineTransaction;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A table at a past time. It reads with {@code reader} instead of the caller's transaction. */
@NullMarked
record PastTable(Table current, StoredTable stored, EngineTransaction reader) implements Table {
  @Override
  public TableDef def() {
    return current.def();
  }

  @Override
  public Table asOf(Transaction transaction, Instant time) {
    return current.asOf(transaction, time);
  }

  @Override
  public boolean canRead(IndexDef index) {
    return stored.indexes().stream()
        .anyMatch(tree -> tree.indexId() == index.id() && tree.builtLsn() <= reader.snapshot());
  }

  @Override
  public Table partitions(int[] leaves, boolean inIndexOrder) {
    return new PastTable(current.partitions(leaves, inIndexOrder), stored, reader);
  }

  @Override
  public @Nullable Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    return current.get(reader, index, key, unlocked(mode));
  }

  @Override
  public @Nullable Row get(Transaction transaction, EncodedKey rowKey, ReadMode mode) {
    return current.get(reader, rowKey, unlocked(mode));
  }

  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    return current.scan(reader, index, range, reverse, indexOnly, unlocked(mode));
  }

  @Override
  public RowCursor nearest(
      Transaction transaction, IndexDef index, NearestQuery query, ReadMode mode) {
    return current.nearest(reader, index, query, unlocked(mode));
  }

  @Override
  public ColumnScan scanColumns(Transaction transaction, List<KeyRange> ranges, int[] columns) {
    return current.scanColumns(reader, ranges, columns);
  }

  @Override
  public long columnCacheBytes() {
    return current.columnCacheBytes();
  }

  private static ReadMode unlocked(ReadMode mode) {
    if (mode.lock() != LockMode.NONE) {
      throw readOnly();
    }
    return mode;
  }

  private static EngineException readOnly() {
    return new EngineException.NotSupported("locking or changing rows of a past time");
  }

  @Override
  public void insert(Transaction transaction, Object[] row) {
    throw readOnly();
  }

  @Override
  public void update(Transaction transaction, Row old, Object[] row) {
    throw readOnly();
  }

  @Override
  public void delete(Transaction transaction, Row old) {
    throw readOnly();
  }

  @Override
  public long reserveAutoIncrement(int count) {
    throw readOnly();
  }

  @Override
  public void observeAutoIncrement(long value) {
    throw readOnly();
  }

  @Override
  public long peekAutoIncrement() {
    return current.peekAutoIncrement();
  }

  @Override
  public long rowCountEstimate() {
    return current.rowCountEstimate();
  }

  @Override
  public long rangeEstimate(IndexDef index, KeyRange range) {
    return current.rangeEstimate(index, range);
  }
}
