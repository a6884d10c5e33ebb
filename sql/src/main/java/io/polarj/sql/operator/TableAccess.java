package io.polarj.sql.operator;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.value.geometry.GeometryType;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A way to a table's rows: an index, what of it is read, in which direction and under which locks,
 * and the condition that remains for each row.
 *
 * @param table the ordinal of {@link Execution#table}
 * @param alias the name by which the statement refers to the table
 * @param textOffset where the text of the statement, or of a view, refers to it
 * @param keys null reads the whole index. For a union, they only show whether a row can match.
 * @param partitions null unless the table is partitioned
 * @param search null except for a FULLTEXT or VECTOR index
 * @param union the branches of an index union, and otherwise empty
 * @param tableScan whether the whole table is read with no help from any key
 * @param updates whether an UPDATE changes the rows while they are read. The scan is then
 *     semi-consistent and returns no row twice.
 * @param residual a condition on the row with this table's columns filled in, or null
 * @param impossible for EXPLAIN: whether no key matches the values that the plan was made for
 */
public record TableAccess(
    int table,
    TableDef def,
    String alias,
    int textOffset,
    IndexDef index,
    AccessType type,
    KeyPlan keys,
    PartitionPlan partitions,
    SearchScan search,
    List<TableAccess> union,
    boolean reverse,
    boolean indexOnly,
    boolean tableScan,
    ReadMode mode,
    boolean updates,
    RowReader reader,
    Expr residual,
    double estimatedRows,
    KeyUse keyUse,
    boolean impossible) {

  public boolean point() {
    return type == AccessType.POINT;
  }

  /** The same access, but the columns that are not {@code needed} may stay null. */
  public TableAccess decodingOnly(IntPredicate needed) {
    return new TableAccess(
        table,
        def,
        alias,
        textOffset,
        index,
        type,
        keys,
        partitions,
        search,
        union,
        reverse,
        indexOnly,
        tableScan,
        mode,
        updates,
        reader.only(needed),
        residual,
        estimatedRows,
        keyUse,
        impossible);
  }

  /** The indexes that are read. */
  public List<IndexDef> indexes() {
    return union.isEmpty()
        ? List.of(index)
        : union.stream().map(TableAccess::index).distinct().toList();
  }

  /** Whether the ranges can hold several entries of one row. */
  boolean repeatsRows() {
    return switch (index.kind()) {
      case BTREE, FULLTEXT, VECTOR -> false;
      case MULTI_VALUED -> true;
      case SPATIAL ->
          GeometryType.of(def.columns().get(index.columns().getFirst().column()).type())
              != GeometryType.POINT;
    };
  }

  /** Returns the rows that match an outer row of a join, combined with that row's values. */
  public RowSource open(Execution execution, Object[] outer) {
    return switch (type) {
      case POINT -> new Single(get(execution, outer));
      case UNION ->
          hasKeys(execution, outer) ? new UnionScan(this, execution, outer) : RowSource.EMPTY;
      default -> repeatsRows() ? new UnionScan(this, execution, outer) : scan(execution, outer);
    };
  }

  private boolean hasKeys(Execution execution, Object[] outer) {
    if (keys == null) {
      return true;
    }
    try (KeyRanges ranges = keys.open(outer, execution, false, probe(execution, outer))) {
      return ranges.next() != null;
    }
  }

  /** The table, without the partitions that cannot hold a matching row. */
  private Table source(Execution execution, Object[] outer) {
    Table whole = execution.table(table);
    return partitions == null
        ? whole
        : whole.partitions(partitions.leaves(outer, execution), partitions.ordered());
  }

  Scan scan(Execution execution, Object[] outer) {
    return scan(execution, outer, savepoint(execution));
  }

  /** An UPDATE skips the rows that it has written since {@code opened}. */
  Scan scan(Execution execution, Object[] outer, Savepoint opened) {
    return new Scan(execution, outer, beginScan(execution, outer), reverse, opened);
  }

  private KeyRanges beginScan(Execution execution, Object[] outer) {
    execution.count(
        type == AccessType.SCAN ? StatusCounter.SELECT_SCAN : StatusCounter.HANDLER_READ_KEY);
    if (tableScan) {
      execution.count(StatusCounter.POLARJ_TABLE_SCANS);
    }
    if (type == AccessType.RANGE) {
      execution.count(StatusCounter.SELECT_RANGE);
    }
    return keys == null
        ? KeyRanges.of(List.of(KeyRange.ALL), false)
        : keys.open(outer, execution, reverse, probe(execution, outer));
  }

  /** Reads columns of at least the rows in the ranges, which are of the primary key. */
  public ColumnScan scanColumns(Execution execution, int[] columns) {
    List<KeyRange> ranges;
    try (KeyRanges all = beginScan(execution, Execution.NO_ROW)) {
      ranges = Stream.iterate(all.next(), Objects::nonNull, _ -> all.next()).toList();
    }
    return source(execution, Execution.NO_ROW)
        .scanColumns(execution.transaction(), ranges, columns);
  }

  /** Accounts for the rows of a part of such a scan. */
  public void countScanned(Execution execution, int rows) {
    execution.count(StatusCounter.POLARJ_ROWS_EXAMINED, rows);
    execution.count(rowCounter(), rows);
    countFetched(execution, rows);
  }

  private StatusCounter rowCounter() {
    return type == AccessType.SCAN && index.primary()
        ? StatusCounter.HANDLER_READ_RND_NEXT
        : StatusCounter.HANDLER_READ_NEXT;
  }

  Savepoint savepoint(Execution execution) {
    return updates ? execution.transaction().savepoint() : null;
  }

  /** The first matching row of ranges that are in index order, or null. */
  Object[] first(Execution execution, List<KeyRange> ranges, boolean backward) {
    execution.count(StatusCounter.HANDLER_READ_KEY);
    try (Scan scan =
        new Scan(execution, Execution.NO_ROW, KeyRanges.of(ranges, backward), backward, null)) {
      return scan.next();
    }
  }

  /** A locking probe also locks the gap before its entry, so that no group can appear there. */
  KeyPlan.IndexProbe probe(Execution execution, Object[] outer) {
    return (range, backward) -> {
      execution.tick();
      execution.count(StatusCounter.HANDLER_READ_KEY);
      Table source = source(execution, outer);
      int locks = locks(execution);
      try (RowCursor entries =
          source.scan(execution.transaction(), index, range, backward, indexOnly, mode)) {
        Row row = entries.next();
        if (row != null) {
          execution.count(StatusCounter.POLARJ_ROWS_EXAMINED);
          countFetched(execution, 1);
        }
        if (locks != locks(execution)) {
          execution.transaction().releaseUnmatchedRowLocks(locks, locks(execution));
        }
        return row;
      }
    };
  }

  /** The only row of a point access, or null. */
  public Object[] get(Execution execution, Object[] outer) {
    Object[] key = keys.point(outer, execution);
    if (key == null) {
      return null;
    }
    int locks = locks(execution);
    execution.count(StatusCounter.HANDLER_READ_KEY);
    Row row = lookUp(execution, key);
    countFetched(execution, 1);
    return row == null ? null : read(row, outer, execution, locks);
  }

  /** A search that finds nothing counts as one row, so that its index is not reported as unused. */
  private void countFetched(Execution execution, long rows) {
    TableActivity.Counts counts = execution.activity(def);
    if (type == AccessType.SCAN && index.primary()) {
      counts.scanned.add(rows);
    } else {
      counts.fetched(index).add(Math.max(1, rows));
    }
  }

  private Row lookUp(Execution execution, Object[] key) {
    Table whole = execution.table(table);
    Table source =
        partitions == null
            ? whole
            : whole.partitions(partitions.leavesOf(index, key, execution), false);
    if (!indexOnly || mode.lock() != LockMode.SHARED) {
      return source.get(execution.transaction(), index, key, mode);
    }
    // A covering shared read must not lock the clustered record.
    try (RowCursor entries =
        source.scan(execution.transaction(), index, KeyRange.prefix(key), false, true, mode)) {
      return entries.next();
    }
  }

  private int locks(Execution execution) {
    return mode.lock() == LockMode.NONE ? 0 : execution.transaction().rowLocks();
  }

  /** {@code locks} is the number of row locks held before this row was locked. */
  private Object[] read(Row row, Object[] outer, Execution execution, int locks) {
    execution.count(StatusCounter.POLARJ_ROWS_EXAMINED);
    // Locks that subqueries of the condition take are not this row's.
    int locksWithRow = locks(execution);
    Object[] values = matching(row, outer, execution);
    if (values == null && locks != locksWithRow) {
      execution.transaction().releaseUnmatchedRowLocks(locks, locksWithRow);
    }
    return values;
  }

  /** The decoded row, or null if it fails the residual condition. */
  Object[] matching(Row row, Object[] outer, Execution execution) {
    Object[] values = outer.length == reader.width() ? outer.clone() : new Object[reader.width()];
    if (residual != null) {
      reader.readFiltered(row, values);
      if (!residual.holds(values, execution)) {
        return null;
      }
    }
    reader.readRest(row, values);
    return values;
  }

  /** The text EXPLAIN prints. */
  public String label() {
    StringBuilder text =
        new StringBuilder(
            switch (type) {
              case SCAN -> index.primary() ? "Table scan" : "Index scan";
              case POINT -> "Single-row index lookup";
              case LOOKUP -> "Index lookup";
              case RANGE -> "Index range scan";
              case SKIP_SCAN -> "Index skip scan";
              case LOOSE_SCAN -> "Index skip scan for grouping";
              case UNION -> "Deduplicate rows of index range scans";
              case FULLTEXT -> "Full-text index search";
              case VECTOR -> "Approximate vector search";
            });
    text.append(" on ").append(def.name());
    if (type != AccessType.SCAN || !index.primary()) {
      text.append(
          indexes().stream().map(IndexDef::name).collect(Collectors.joining(", ", " using ", "")));
    }
    if (type == AccessType.VECTOR) {
      text.append(" (cells: ").append(index.options().vector().centroids().cells()).append(')');
    }
    if (indexOnly && !index.primary()) {
      text.append(" (covering)");
    }
    if (reverse) {
      text.append(" (reverse)");
    }
    if (residual != null) {
      text.append(" with filter");
    }
    return text.toString();
  }

  /** Returns at most one row. */
  private static final class Single implements RowSource {
    private Object[] row;

    Single(Object[] row) {
      this.row = row;
    }

    @Override
    public Object[] next() {
      Object[] result = row;
      row = null;
      return result;
    }

    @Override
    public void close() {}
  }

  /** Reads the ranges in turn, with one cursor each. */
  final class Scan implements RowSource {
    private final Execution execution;
    private final Object[] outer;
    private final KeyRanges ranges;
    private Table source;
    private final boolean backward;
    private final Savepoint opened;
    private Predicate<Row> wanted;
    private RowCursor cursor;
    private long rowsOfCursor;

    Scan(
        Execution execution, Object[] outer, KeyRanges ranges, boolean backward, Savepoint opened) {
      this.execution = execution;
      this.outer = outer;
      this.ranges = ranges;
      this.backward = backward;
      this.opened = opened;
    }

    /** Drops the matching rows that fail this test, and keeps their locks. */
    void returnOnly(Predicate<Row> test) {
      wanted = test;
    }

    private RowCursor open(KeyRange range) {
      if (source == null) {
        source = source(execution, outer);
      }
      return search != null
          ? search.open(execution, source, mode)
          : source.scan(execution.transaction(), index, range, backward, indexOnly, mode);
    }

    @Override
    public Object[] next() {
      while (true) {
        if (cursor == null) {
          KeyRange range = ranges.next();
          if (range == null) {
            return null;
          }
          cursor = open(range);
          if (updates) {
            cursor.skipRowsWrittenSince(opened);
            cursor.readSemiConsistently(committed -> matching(committed, outer, execution) != null);
          }
        }
        int locks = locks(execution);
        Row row = cursor.next();
        if (row == null) {
          closeCursor();
          continue;
        }
        rowsOfCursor++;
        execution.tick();
        execution.count(rowCounter());
        // Locks that were taken for later rows must not be released with this one.
        Object[] values =
            read(row, outer, execution, cursor.readsAhead() ? locks(execution) : locks);
        if (values != null && (wanted == null || wanted.test(row))) {
          cursor.acceptRow();
          return values;
        }
      }
    }

    @Override
    public void close() {
      ranges.close();
      if (cursor != null) {
        closeCursor();
      }
    }

    private void closeCursor() {
      cursor.close();
      cursor = null;
      countFetched(execution, rowsOfCursor);
      rowsOfCursor = 0;
    }
  }
}
