package io.polarj.sql.context;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * The rows that this node's statements have read and written, per table. ALTER TABLE restarts a
 * table's counts if it copies the table. Thread-safe.
 */
public final class TableActivity {
  private static final int MIN_TABLES_BEFORE_PRUNING = 1024;

  /** The counts of one table. */
  public static final class Counts {
    public final LongAdder inserted = new LongAdder();
    public final LongAdder updated = new LongAdder();
    public final LongAdder deleted = new LongAdder();

    /** The rows of table scans, which MySQL attributes to no index. */
    public final LongAdder scanned = new LongAdder();

    private final Map<String, LongAdder> byIndex = new ConcurrentHashMap<>();

    public LongAdder fetched(IndexDef index) {
      LongAdder count = byIndex.get(index.name());
      return count != null ? count : byIndex.computeIfAbsent(index.name(), _ -> new LongAdder());
    }

    public long fetched() {
      return scanned.sum() + byIndex.values().stream().mapToLong(LongAdder::sum).sum();
    }
  }

  private final Catalog catalog;
  private final Map<Long, Counts> byTable = new ConcurrentHashMap<>();

  /** Takes the counts of all temporary tables, which are not reported. */
  private final Counts unreported = new Counts();

  private int pruneAt = MIN_TABLES_BEFORE_PRUNING;

  public TableActivity(Catalog catalog) {
    this.catalog = catalog;
  }

  public Counts unreported() {
    return unreported;
  }

  public Counts of(TableDef table) {
    Counts counts = byTable.get(table.id());
    if (counts == null) {
      return add(table);
    }
    if (counts.byIndex.size() > table.indexes().size()) {
      // An index was dropped or renamed.
      counts.byIndex.keySet().retainAll(table.indexes().stream().map(IndexDef::name).toList());
    }
    return counts;
  }

  /** Forgets the dropped tables whenever the number of entries has doubled. */
  private synchronized Counts add(TableDef table) {
    if (byTable.size() >= pruneAt) {
      Set<Long> existing =
          catalog.schemas().stream()
              .flatMap(schema -> catalog.tables(schema).stream())
              .map(TableDef::id)
              .collect(Collectors.toSet());
      byTable.keySet().retainAll(existing);
      pruneAt = Math.max(MIN_TABLES_BEFORE_PRUNING, 2 * byTable.size());
    }
    return byTable.computeIfAbsent(table.id(), _ -> new Counts());
  }

  public void reset() {
    byTable.clear();
  }
}
