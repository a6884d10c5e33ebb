package io.polarj.engine.table;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.column.ColumnCache;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.history.FlashbackWindow;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.trx.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;

/**
 * The open tables, by id. A new version of a definition shares the counters of its predecessor.
 * Thread-safe.
 */
public final class TableRegistry {
  private final ConcurrentHashMap<Long, EngineTable> open = new ConcurrentHashMap<>();

  /** The ids of the open tables that have a VECTOR index. */
  private final Set<Long> vectorIndexed = ConcurrentHashMap.newKeySet();

  private final Transactions transactions;
  private final MtrSource mtrs;
  private final TreeLatches latches;
  private final LsmTrees lsmTrees;
  private final LongFunction<AutoIncrement> autoIncrements;
  private final Definitions definitions;
  private final boolean counted;
  private final EngineTable.RowCounts counts = EngineTable.RowCounts.zero();
  private final LongAdder opened = new LongAdder();
  private volatile ChangeBuffer changeBuffer;
  private volatile FlashbackWindow window;
  private volatile ColumnCache columnCache;

  /**
   * @param autoIncrements creates the AUTO_INCREMENT counter for a table id
   * @param counted whether the row count is estimated when a table is opened
   */
  public TableRegistry(
      Transactions transactions,
      MtrSource mtrs,
      TreeLatches latches,
      LsmTrees lsmTrees,
      LongFunction<AutoIncrement> autoIncrements,
      Definitions definitions,
      boolean counted) {
    this.transactions = transactions;
    this.mtrs = mtrs;
    this.latches = latches;
    this.lsmTrees = lsmTrees;
    this.autoIncrements = autoIncrements;
    this.definitions = definitions;
    this.counted = counted;
  }

  /** Call it before any table is opened. */
  public void changeBuffer(ChangeBuffer buffer) {
    changeBuffer = buffer;
  }

  /** Call it before any table is opened. */
  public void window(FlashbackWindow flashback) {
    window = flashback;
  }

  /** Call it before any table is opened. */
  public void columnCache(ColumnCache cache) {
    columnCache = cache;
  }

  public EngineTable.RowCounts counts() {
    return counts;
  }

  /** The status variables of the open tables. */
  public Map<String, Long> counters() {
    return Map.of("Open_tables", (long) open.size(), "Opened_tables", opened.sum());
  }

  /** Returns the table, opening it if necessary. */
  public EngineTable of(StoredTable stored) {
    EngineTable known = open.get(stored.id());
    if (known != null && known.def().version() == stored.def().version()) {
      return known;
    }
    opened.increment();
    return open.compute(
        stored.id(),
        (id, present) ->
            present != null && present.def().version() >= stored.def().version()
                ? present
                : open(stored, present));
  }

  private EngineTable open(StoredTable stored, EngineTable before) {
    if (stored.def().indexes().stream().anyMatch(index -> index.kind() == IndexKind.VECTOR)) {
      vectorIndexed.add(stored.id());
    } else {
      vectorIndexed.remove(stored.id());
    }
    return build(stored, before);
  }

  /** The open tables that have a VECTOR index. */
  public List<EngineTable> withVectorIndexes() {
    return vectorIndexed.stream().map(open::get).filter(Objects::nonNull).toList();
  }

  /** The data of {@code current} under a definition that has not been committed. */
  public EngineTable preview(StoredTable pending, StoredTable current) {
    return build(pending, of(current));
  }

  private EngineTable build(StoredTable stored, EngineTable before) {
    TableDef def = stored.def();
    List<IndexTree> trees = new ArrayList<>(def.indexes().size());
    for (int i = 0; i < def.indexes().size(); i++) {
      trees.add(indexTree(stored, def, def.indexes().get(i), stored.indexes().get(i)));
    }
    TableData.Counters counters =
        before != null
            ? before.data().counters()
            : new TableData.Counters(autoIncrements.apply(def.id()));
    TableData data =
        new TableData(def, stored.layout(), trees.get(0), trees.subList(1, trees.size()), counters);
    if (before != null && !transactions.writable()) {
      // On the primary, DDL closes the trees that it drops.
      before.data().secondaries().stream()
          .filter(index -> data.secondary(index.id()) == null)
          .forEach(index -> lsmTrees.forget(index.id()));
    }
    if (before == null && counted) {
      data.initializeCounters();
    }
    return new EngineTable(data, transactions, definitions, counts, window, columnCache);
  }

  private IndexTree indexTree(
      StoredTable stored, TableDef def, IndexDef index, StoredTable.StoredIndex where) {
    KeyCodec codec = new KeyCodec(def, index);
    int root = where.rootPageNo();
    if (IndexStructure.of(def) == IndexStructure.LSM) {
      IndexStore tree =
          lsmTrees.open(stored.spaceId(), root, where.indexId(), recordFormat(stored, index));
      return new IndexTree(index, codec, tree, where.builtLsn());
    }
    IndexStore tree =
        new BTree(mtrs, latches, stored.spaceId(), root, where.indexId(), transactions.rowLocks());
    return new IndexTree(index, codec, tree, where.builtLsn(), changeBuffer);
  }

  private static RecordFormat recordFormat(StoredTable stored, IndexDef index) {
    boolean clustered = index.primary();
    int fixedBytes =
        clustered
            ? Version.HEADER + new RowCodec(stored.def().columns(), stored.layout()).fixedBytes()
            : Version.ENTRY_BYTES;
    return new RecordFormat(
        (value, seenByAll) -> Version.clearHeader(value, clustered, seenByAll),
        fixedBytes,
        clustered,
        TableStorage.of(stored.def()).cold());
  }

  public LsmTrees lsmTrees() {
    return lsmTrees;
  }

  /** The opened table of that id, or null. */
  public EngineTable opened(long id) {
    return open.get(id);
  }

  /**
   * Removes a dropped table once its background work has ended. Readers get {@code TableChanged}.
   */
  public void discard(long id) {
    EngineTable table = open.remove(id);
    vectorIndexed.remove(id);
    if (table != null) {
      table.data().discard();
      columnCache.drop(id);
      latches.remove(table.data().clustered().id());
      table.data().secondaries().forEach(index -> latches.remove(index.id()));
    }
    lsmTrees.forgetSpace(Math.toIntExact(id));
  }

  /** Reads a table's AUTO_INCREMENT counter without opening the table. */
  public long nextAutoIncrement(long id) {
    EngineTable table = open.get(id);
    return table != null ? table.peekAutoIncrement() : autoIncrements.apply(id).peek();
  }

  /** Stores the exact AUTO_INCREMENT counters. */
  public void storeExactAutoIncrements() {
    open.values().forEach(table -> table.data().counters().autoIncrement.storeExact());
  }
}
