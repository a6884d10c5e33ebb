package io.polarj.engine.temporary;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * A temporary table: one sorted map per index, with the same keys as a B+tree. An index's id is its
 * position plus one. Only one session uses the table, so it needs neither locks nor versions. A
 * write that fails has changed nothing.
 */
final class TemporaryTable implements Table, TableChange.Contents {
  private static final long DEFINITION_BYTES = 1024;
  private static final long DEFINITION_BYTES_PER_INDEX = 512;
  private static final int DEFINITION_BYTES_PER_COLUMN = 512;

  /** A range with more entries than this is estimated instead of counted. */
  private static final int MAX_COUNTED_ENTRIES = 1000;

  private record Index(KeyCodec codec, NavigableMap<byte[], TemporaryRow> entries) {
    NavigableMap<byte[], TemporaryRow> within(KeyBounds bounds) {
      if (bounds.empty()) {
        return Collections.emptyNavigableMap();
      }
      NavigableMap<byte[], TemporaryRow> tail =
          bounds.low() == null ? entries : entries.tailMap(bounds.low(), true);
      return bounds.high() == null ? tail : tail.headMap(bounds.high(), false);
    }
  }

  private final TableDef def;
  private final RowCodec codec;
  private final List<Index> indexes = new ArrayList<>();
  private final TemporaryMemory memory;
  private final TemporaryUndo undo;
  private final long definitionBytes;
  private long reservedBytes;
  private long nextRowId = 1;
  private long nextAutoIncrement = 1;
  private boolean dropped;
  private boolean modified;

  TemporaryTable(TableDef def, TemporaryMemory memory, TemporaryUndo undo) {
    this.def = def;
    this.codec = new RowCodec(def);
    this.memory = memory;
    this.undo = undo;
    for (IndexDef index : def.indexes()) {
      indexes.add(new Index(new KeyCodec(def, index), new TreeMap<>(Arrays::compareUnsigned)));
    }
    definitionBytes = estimateDefinition();
    reserve(definitionBytes);
  }

  /** The text stands for comments, expressions and the members of ENUM and SET. */
  private long estimateDefinition() {
    return DEFINITION_BYTES
        + (long) DEFINITION_BYTES_PER_COLUMN * def.columns().size()
        + DEFINITION_BYTES_PER_INDEX * def.indexes().size()
        + def.toString().length();
  }

  @Override
  public TableDef def() {
    return def;
  }

  private NavigableMap<byte[], TemporaryRow> rows() {
    return indexes.getFirst().entries();
  }

  private NavigableMap<byte[], TemporaryRow> entries(IndexDef definition, KeyRange range) {
    requireNotDropped();
    Index index = indexes.get((int) definition.id() - 1);
    return index.within(index.codec().bounds(range));
  }

  @Override
  public Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    if (Arrays.asList(key).contains(null)) {
      return null;
    }
    if (index.primary() && !def.hasPrimaryKey()) {
      return rows().get(KeyCodec.rowIdKey((Long) key[0]));
    }
    Index unique = indexes.get((int) index.id() - 1);
    var entry = unique.within(KeyBounds.prefix(unique.codec().prefix(key))).firstEntry();
    return entry == null ? null : entry.getValue();
  }

  /** The cursor sees later writes, so an UPDATE of the scanned key must read all rows first. */
  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    var entries = reverse ? entries(index, range).descendingMap() : entries(index, range);
    return new RowCursor() {
      private byte[] position;

      @Override
      public Row next() {
        requireNotDropped();
        var entry = position == null ? entries.firstEntry() : entries.higherEntry(position);
        if (entry == null) {
          return null;
        }
        position = entry.getKey();
        return entry.getValue();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void forEachRow(Consumer<Object[]> action) {
    forEachRow(def().primary(), action);
  }

  void forEachRow(IndexDef order, Consumer<Object[]> action) {
    entries(order, KeyRange.ALL).values().forEach(row -> action.accept(row.toArray()));
  }

  @Override
  public boolean contains(IndexDef index, Object[] prefix) {
    return !entries(index, KeyRange.prefix(prefix)).isEmpty();
  }

  @Override
  public void insert(Transaction transaction, Object[] row) {
    undo.add(this, null, write(null, row));
  }

  @Override
  public void update(Transaction transaction, Row current, Object[] row) {
    TemporaryRow before = stored(current);
    undo.add(this, before, write(before, row));
  }

  @Override
  public void delete(Transaction transaction, Row current) {
    TemporaryRow before = stored(current);
    replace(before, null);
    undo.add(this, before, null);
  }

  /** A stored function can change a row between a statement's read and its write. */
  private TemporaryRow stored(Row row) {
    TemporaryRow read = (TemporaryRow) row;
    if (rows().get(read.key(0)) != read) {
      throw new EngineException.TableChanged(def.name());
    }
    return read;
  }

  /** Adds a row during ALTER TABLE, without undo. */
  void copy(Object[] row) {
    write(null, row);
    int column = def.autoIncrementColumn();
    if (column >= 0) {
      advanceAutoIncrement(_ -> AutoIncrementSequence.of(def).after(row[column]));
    }
  }

  private TemporaryRow write(TemporaryRow before, Object[] values) {
    requireNotDropped();
    long rowId = before == null ? nextRowId++ : before.rowId();
    byte[][] keys = new byte[indexes.size()][];
    for (int i = 0; i < keys.length; i++) {
      requireUnique(indexes.get(i), before, values);
      keys[i] = indexes.get(i).codec().encode(values, rowId);
    }
    TemporaryRow after = new TemporaryRow(rowId, keys, codec, values);
    reserve(after.sizeBytes());
    replace(before, after);
    return after;
  }

  private static void requireUnique(Index index, TemporaryRow before, Object[] values) {
    KeyCodec key = index.codec();
    if (key.index().unique() && !key.index().columns().isEmpty() && !key.hasNull(values)) {
      var existing = index.within(KeyBounds.prefix(key.ownPrefix(values))).firstEntry();
      if (existing != null && existing.getValue() != before) {
        throw key.duplicate(values);
      }
    }
  }

  /** Either row may be null. */
  void replace(TemporaryRow removed, TemporaryRow added) {
    modified = true;
    for (int i = 0; i < indexes.size(); i++) {
      if (removed != null) {
        indexes.get(i).entries().remove(removed.key(i));
      }
      if (added != null) {
        indexes.get(i).entries().put(added.key(i), added);
      }
    }
  }

  private void reserve(long bytes) {
    memory.reserve(bytes);
    reservedBytes += bytes;
  }

  /** Releases the memory of a row that no rollback can restore. Accepts null. */
  void release(TemporaryRow row) {
    if (row != null) {
      release(row.sizeBytes());
    }
  }

  private void release(long bytes) {
    memory.release(bytes);
    reservedBytes -= bytes;
  }

  long sizeBytes() {
    return reservedBytes;
  }

  boolean takeModified() {
    boolean was = modified;
    modified = false;
    return was;
  }

  void truncate() {
    modified = true;
    undo.forget(this);
    indexes.forEach(index -> index.entries().clear());
    release(reservedBytes - definitionBytes);
    nextAutoIncrement = 1;
  }

  void drop() {
    truncate();
    release(reservedBytes);
    dropped = true;
  }

  private void requireNotDropped() {
    if (dropped) {
      throw new EngineException.TableChanged(def.name());
    }
  }

  @Override
  public long advanceAutoIncrement(LongUnaryOperator function) {
    long previous = nextAutoIncrement;
    modified = true;
    nextAutoIncrement = AutoIncrementSequence.max(previous, function.applyAsLong(previous));
    return previous;
  }

  @Override
  public long reserveAutoIncrement(int count) {
    return advanceAutoIncrement(next -> next + count);
  }

  @Override
  public void observeAutoIncrement(long value) {
    advanceAutoIncrement(_ -> AutoIncrementSequence.of(def).after(value));
  }

  @Override
  public long peekAutoIncrement() {
    return nextAutoIncrement;
  }

  @Override
  public long rowCountEstimate() {
    return rows().size();
  }

  @Override
  public long rangeEstimate(IndexDef index, KeyRange range) {
    long count = 0;
    for (byte[] _ : entries(index, range).keySet()) {
      if (++count == MAX_COUNTED_ENTRIES) {
        return Math.max(count, rowCountEstimate() / 3);
      }
    }
    return count;
  }
}
