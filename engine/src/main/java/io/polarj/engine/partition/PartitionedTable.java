package io.polarj.engine.partition;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowBatch;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.LeafFloors;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.error.EngineException.DuplicateKey;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableRegistry;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The rows of some or all leaves of a partitioned table. The table's own trees stay empty: it holds
 * the metadata lock, the index ids that callers use, and the AUTO_INCREMENT counter. A leaf's
 * hidden table has the same indexes in the same order, and is opened when it is first used.
 * Immutable.
 */
public final class PartitionedTable implements Table {
  /** An estimate over more leaves than this is extrapolated. */
  private static final int MAX_ESTIMATED_LEAVES = 128;

  private final EngineTable parent;
  private final List<Partition> leaves;
  private final LongFunction<EngineTable> tablesById;
  private final LeafFloors floors;

  /** Null for all leaves. */
  private final int[] selected;

  private final boolean ordered;
  private final ToIntFunction<Object[]> placement;

  private PartitionedTable(
      EngineTable parent,
      LongFunction<EngineTable> tablesById,
      LeafFloors floors,
      int[] selected,
      boolean ordered,
      ToIntFunction<Object[]> placement) {
    this.parent = parent;
    this.leaves = Partitioning.of(parent.def()).leaves();
    this.tablesById = tablesById;
    this.floors = floors;
    this.selected = selected;
    this.ordered = ordered;
    this.placement = placement;
  }

  /** Opens any table. */
  public static Table open(
      StoredTable stored, TableRegistry tables, CatalogCache catalog, LeafFloors floors) {
    if (Partitioning.of(stored.def()) == null) {
      return tables.of(stored);
    }
    LongFunction<EngineTable> tablesById =
        id -> {
          StoredTable leaf = catalog.stored(id);
          return leaf == null ? tables.opened(id) : tables.of(leaf);
        };
    return new PartitionedTable(tables.of(stored), tablesById, floors, null, true, null);
  }

  @Override
  public Table partitions(int[] positions, boolean inIndexOrder) {
    return new PartitionedTable(parent, tablesById, floors, positions, inIndexOrder, placement);
  }

  /** Without their keys, all rows count as below the floors. */
  @Override
  @Deprecated(since = "0.5")
  public Table placedBy(ToIntFunction<Object[]> function) {
    return placedBy(function, _ -> new byte[0]);
  }

  @Override
  public Table placedBy(ToIntFunction<Object[]> function, Function<Object[], byte[]> rangeKey) {
    ToIntFunction<Object[]> checked =
        row -> {
          int leaf = function.applyAsInt(row);
          floors.beforeWrite(leaves.get(leaf).tableId(), () -> rangeKey.apply(row));
          return leaf;
        };
    return new PartitionedTable(parent, tablesById, floors, selected, ordered, checked);
  }

  @Override
  public TableDef def() {
    return parent.def();
  }

  @Override
  public Table asOf(Transaction transaction, Instant time) {
    return parent.window().asOf(this, transaction, time);
  }

  /** The table without its rows. */
  public EngineTable parent() {
    return parent;
  }

  public int leafCount() {
    return leaves.size();
  }

  /**
   * DDL does not wait for a standby's readers, so a leaf can be newer than the table, or dropped. A
   * dropped one stays open for the snapshots from before.
   */
  public EngineTable leaf(int position) {
    EngineTable table = tablesById.apply(leaves.get(position).tableId());
    if (table == null || table.def().version() > def().version()) {
      throw changed();
    }
    return table;
  }

  private EngineException changed() {
    return new EngineException.TableChanged(def().schema() + "." + def().name());
  }

  private int[] selected() {
    return selected != null ? selected : IntStream.range(0, leaves.size()).toArray();
  }

  /** The index of a leaf's table that corresponds to one of this table. */
  private IndexDef indexOf(Table leaf, IndexDef index) {
    List<IndexDef> indexes = def().indexes();
    for (int i = 0; i < indexes.size(); i++) {
      if (indexes.get(i).id() == index.id()) {
        return leaf.def().indexes().get(i);
      }
    }
    throw changed();
  }

  @Override
  public Row get(Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    if (index.columns().isEmpty()) {
      long rowId = (Long) key[0];
      Object[] keyInLeaf = {PartitionRow.idInLeaf(rowId)};
      return get(PartitionRow.leafOf(rowId), transaction, index, keyInLeaf, mode);
    }
    for (int position : selected()) {
      Row row = get(position, transaction, index, key, mode);
      if (row != null) {
        return row;
      }
    }
    return null;
  }

  private Row get(
      int position, Transaction transaction, IndexDef index, Object[] key, ReadMode mode) {
    Table leaf = leaf(position);
    return PartitionRow.of(position, leaf.get(transaction, indexOf(leaf, index), key, mode));
  }

  @Override
  public RowCursor scan(
      Transaction transaction,
      IndexDef index,
      KeyRange range,
      boolean reverse,
      boolean indexOnly,
      ReadMode mode) {
    int[] positions = selected();
    boolean merges =
        ordered
            && positions.length > 1
            && index.kind() == IndexKind.BTREE
            && !index.columns().isEmpty();
    // A merge compares whole keys.
    boolean covered = indexOnly && (!merges || KeyCodec.decodable(def(), index));
    IntFunction<RowCursor> opener =
        position -> {
          Table leaf = leaf(position);
          return leaf.scan(transaction, indexOf(leaf, index), range, reverse, covered, mode);
        };
    return merges
        ? new MergedCursor(
            positions, opener, parent.data().index(index.id()).codec().whole(), reverse)
        : new ConcatenatedCursor(positions, opener);
  }

  @Override
  public ColumnScan scanColumns(Transaction transaction, List<KeyRange> ranges, int[] columns) {
    Iterator<Integer> remaining = IntStream.of(selected()).iterator();
    return new ColumnScan() {
      private ColumnScan current = () -> null;

      @Override
      public Part next() {
        Part part = current.next();
        while (part == null && remaining.hasNext()) {
          current = leaf(remaining.next()).scanColumns(transaction, ranges, columns);
          part = current.next();
        }
        return part;
      }
    };
  }

  @Override
  public long columnCacheBytes() {
    return parent.columnCacheBytes();
  }

  int place(Object[] row) {
    if (placement == null) {
      throw new IllegalStateException("rows of " + def().name() + " are written through placedBy");
    }
    return placement.applyAsInt(row);
  }

  @Override
  public void insert(Transaction transaction, Object[] row) {
    insert(transaction, row, LockMode.EXCLUSIVE);
  }

  @Override
  public void insert(Transaction transaction, Object[] row, LockMode onDuplicate) {
    leaf(place(row)).insert(transaction, row, onDuplicate);
  }

  @Override
  public void update(Transaction transaction, Row current, Object[] row) {
    PartitionRow old = (PartitionRow) current;
    int target = place(row);
    if (target == old.leaf()) {
      leaf(target).update(transaction, old.stored(), row);
    } else {
      move(transaction, old, target, row);
    }
  }

  /** The insert comes first, so that a duplicate key leaves the old row in place. */
  void move(Transaction transaction, PartitionRow old, int target, Object[] row) {
    leaf(target).insert(transaction, row, LockMode.SHARED);
    leaf(old.leaf()).delete(transaction, old.stored());
  }

  @Override
  public void delete(Transaction transaction, Row current) {
    PartitionRow old = (PartitionRow) current;
    leaf(old.leaf()).delete(transaction, old.stored());
  }

  @Override
  public RowBatch batch(Transaction transaction, Consumer<DuplicateKey> onLateDuplicate) {
    return new PartitionedBatch(this, transaction, onLateDuplicate);
  }

  @Override
  public long reserveAutoIncrement(int count) {
    return parent.reserveAutoIncrement(count);
  }

  @Override
  public void observeAutoIncrement(long value) {
    parent.observeAutoIncrement(value);
  }

  @Override
  public long advanceAutoIncrement(LongUnaryOperator function) {
    return parent.advanceAutoIncrement(function);
  }

  @Override
  public long peekAutoIncrement() {
    return parent.peekAutoIncrement();
  }

  @Override
  public long rowCountEstimate() {
    return estimate(Table::rowCountEstimate);
  }

  @Override
  public long rangeEstimate(IndexDef index, KeyRange range) {
    return estimate(leaf -> leaf.rangeEstimate(indexOf(leaf, index), range));
  }

  private long estimate(ToLongFunction<Table> ofLeaf) {
    int[] positions = selected();
    int count = Math.min(positions.length, MAX_ESTIMATED_LEAVES);
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += ofLeaf.applyAsLong(leaf(positions[i * positions.length / count]));
    }
    return count == 0 ? 0 : sum * positions.length / count;
  }
}
