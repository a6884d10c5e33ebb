package io.polarj.sql.exec.memory;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A table of the in-memory engine: a sorted map per index, with the real engine's keys. */
final class MemoryTable implements Table {
  private static final class Index {
    IndexDef def;
    KeyCodec codec;
    int[] columns;
    final TreeMap<byte[], MemoryRow> rows = new TreeMap<>(Arrays::compareUnsigned);
  }

  private TableDef def;
  private final List<Index> indexes = new ArrayList<>();
  private long nextRowId;
  private long nextAuto = 1;

  /** The number of rows returned by scans and lookups. Tests use it to verify access paths. */
  long rowsRead;

  MemoryTable(TableDef def) {
    this.def = def;
    def.indexes().forEach(this::addIndex);
  }

  private Index addIndex(IndexDef indexDef) {
    Index index = new Index();
    index.def = indexDef;
    index.columns = indexDef.columns().stream().mapToInt(IndexColumn::column).toArray();
    index.codec = new KeyCodec(def, indexDef);
    indexes.add(index);
    return index;
  }

  void redefine(TableDef newDef) {
    TableDef old = def;
    def = newDef;
    indexes.removeIf(i -> newDef.indexes().stream().noneMatch(d -> d.id() == i.def.id()));
    for (IndexDef added : newDef.indexes()) {
      if (old.indexes().stream().noneMatch(d -> d.id() == added.id())) {
        Index index = addIndex(added);
        for (MemoryRow row : List.copyOf(indexes.get(0).rows.values())) {
          try {
            checkUnique(index, row);
          } catch (EngineException.DuplicateKey e) {
            def = old;
            indexes.remove(index);
            throw e;
          }
          index.rows.put(key(index, row), row);
        }
      }
    }
  }

  void clear() {
    indexes.forEach(i -> i.rows.clear());
    nextAuto = 1;
  }

  private static byte[] key(Index index, MemoryRow row) {
    return index.codec.encode(row.values(), row.id());
  }

  private Index index(IndexDef indexDef) {
    for (Index index : indexes) {
      if (index.def.id() == indexDef.id()) {
        return index;
      }
    }
    throw new EngineException.TableChanged(def.name());
  }

  @Override
  public TableDef def() {
    return def;
  }

  @Override
  public Row get(Transaction transaction, IndexDef indexDef, Object[] key, ReadMode mode) {
    if (key.length != indexDef.columns().size() || !indexDef.unique()) {
      throw new IllegalArgumentException("not a key of " + indexDef.name());
    }
    try (RowCursor cursor = scan(transaction, indexDef, KeyRange.prefix(key), false, false, mode)) {
      return cursor.next();
    }
  }

  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef indexDef,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    Index index = index(indexDef);
    NavigableMap<byte[], MemoryRow> rows = sub(index, range);
    NavigableMap<byte[], MemoryRow> ordered = reverse ? rows.descendingMap() : rows;
    return new RowCursor() {
      private Map.Entry<byte[], MemoryRow> at;
      private boolean started;

      @Override
      public Row next() {
        if (started && at == null) {
          return null;
        }
        at = started ? ordered.higherEntry(at.getKey()) : ordered.firstEntry();
        started = true;
        rowsRead += at == null ? 0 : 1;
        return at == null ? null : at.getValue();
      }

      @Override
      public void close() {}
    };
  }

  private static NavigableMap<byte[], MemoryRow> sub(Index index, KeyRange range) {
    KeyBounds bounds = index.codec.bounds(range);
    if (bounds.empty()) {
      return new TreeMap<>(Arrays::compareUnsigned);
    }
    NavigableMap<byte[], MemoryRow> rows =
        bounds.low() == null ? index.rows : index.rows.tailMap(bounds.low(), true);
    return bounds.high() == null ? rows : rows.headMap(bounds.high(), false);
  }

  private void checkUnique(Index index, MemoryRow row) {
    if (!index.def.unique() || index.columns.length == 0) {
      return;
    }
    Object[] values = new Object[index.columns.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = row.values()[index.columns[i]];
      if (values[i] == null) {
        return;
      }
    }
    for (MemoryRow other : sub(index, KeyRange.prefix(values)).values()) {
      if (other.id() != row.id()) {
        throw new EngineException.DuplicateKey(
            def.name(),
            index.def.name(),
            List.of(values).stream().map(String::valueOf).collect(Collectors.joining("-")));
      }
    }
  }

  private static void mayWrite(Transaction transaction) {
    if (transaction.readOnly()) {
      throw new IllegalStateException("write in a read-only transaction");
    }
  }

  private void put(MemoryRow row) {
    indexes.forEach(index -> index.rows.put(key(index, row), row));
  }

  private void remove(MemoryRow row) {
    indexes.forEach(index -> index.rows.remove(key(index, row)));
  }

  @Override
  public void insert(Transaction transaction, Object[] values) {
    mayWrite(transaction);
    checkValues(values);
    MemoryRow row = new MemoryRow(values.clone(), nextRowId++);
    indexes.forEach(index -> checkUnique(index, row));
    put(row);
    ((MemoryTransaction) transaction).undo(() -> remove(row));
  }

  @Override
  public void update(Transaction transaction, Row current, Object[] values) {
    mayWrite(transaction);
    checkValues(values);
    MemoryRow before = (MemoryRow) current;
    MemoryRow after = new MemoryRow(values.clone(), before.id());
    indexes.forEach(index -> checkUnique(index, after));
    remove(before);
    put(after);
    ((MemoryTransaction) transaction)
        .undo(() -> {
          remove(after);
          put(before);
        });
  }

  @Override
  public void delete(Transaction transaction, Row current) {
    mayWrite(transaction);
    MemoryRow row = (MemoryRow) current;
    remove(row);
    ((MemoryTransaction) transaction).undo(() -> put(row));
  }

  /** Enforces the contract of {@link Table}: the caller has converted and validated the values. */
  private void checkValues(Object[] values) {
    if (values.length != def.columns().size()) {
      throw new IllegalArgumentException("wrong number of values");
    }
    for (int i = 0; i < values.length; i++) {
      ColumnDef column = def.columns().get(i);
      Object value = values[i];
      if (value == null ? !column.nullable() : !ValueClasses.matches(column.type(), value)) {
        throw new IllegalArgumentException("value " + value + " for column " + column);
      }
    }
  }

  @Override
  public long reserveAutoIncrement(int count) {
    long first = nextAuto;
    nextAuto += count;
    return first;
  }

  @Override
  public void observeAutoIncrement(long value) {
    nextAuto = Math.max(nextAuto, value + 1);
  }

  @Override
  public long peekAutoIncrement() {
    return nextAuto;
  }

  @Override
  public long rowCountEstimate() {
    return indexes.get(0).rows.size();
  }

  @Override
  public long rangeEstimate(IndexDef indexDef, KeyRange range) {
    return sub(index(indexDef), range).size();
  }
}
