package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.monitor.StatusCounter;
import java.util.List;
import java.util.function.Supplier;

/**
 * A way to a table's rows: an index, what of it is read, in which direction and under which locks,
 * and the condition that remains for each row. {@code table} is the ordinal of {@link
 * Execution#table}; {@code keys} null reads the whole index; {@code point}: the keys are one whole
 * key of a unique index; {@code residual} (over the row with this table's columns filled in) may be
 * null. With {@code updates}, an UPDATE changes the rows while they are read: the scan is
 * semi-consistent and returns no row twice. {@code search} is null except for a FULLTEXT index.
 */
public record TableAccess(
    int table,
    TableDef def,
    IndexDef index,
    KeyPlan keys,
    FullTextScan search,
    boolean point,
    boolean reverse,
    boolean indexOnly,
    ReadMode mode,
    boolean updates,
    RowReader reader,
    Expr residual,
    double estimatedRows) {

  /** Rows that match, for an outer row of a join; the outer row's values are kept in them. */
  RowSource open(Execution execution, Object[] outer) {
    return point ? new Single(get(execution, outer)) : scan(execution, outer);
  }

  Scan scan(Execution execution, Object[] outer) {
    if (keys == null) {
      execution.count(StatusCounter.SELECT_SCAN);
      return new Scan(execution, outer, KeyRanges.of(List.of(KeyRange.ALL)));
    }
    execution.count(StatusCounter.HANDLER_READ_KEY);
    return new Scan(execution, outer, keys.open(outer, execution, reverse));
  }

  /** Reads a part that {@link Scan#splitOff} has returned. */
  RowSource part(Execution execution, RowCursor cursor) {
    Scan scan = new Scan(execution, Execution.NO_ROW, KeyRanges.of(List.of()));
    scan.cursor = cursor;
    return scan;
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
    return row == null ? null : read(row, outer, execution, locks);
  }

  private Row lookUp(Execution execution, Object[] key) {
    Table source = execution.table(table);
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

  /** {@code locks}: how many there were before the row was locked. */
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
  private Object[] matching(Row row, Object[] outer, Execution execution) {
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
  String label() {
    StringBuilder text = new StringBuilder();
    if (point) {
      text.append("Single-row index lookup on ");
    } else if (search != null) {
      text.append("Full-text index search on ");
    } else if (keys == null) {
      text.append(index.primary() ? "Table scan on " : "Index scan on ");
    } else {
      text.append(keys.bounded() ? "Index range scan on " : "Index lookup on ");
    }
    text.append(def.name());
    if (keys != null || !index.primary()) {
      text.append(" using ").append(index.name());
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

  /** At most one row. */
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

  /** Cursor after cursor over the ranges. */
  final class Scan implements RowSource {
    private final Execution execution;
    private final Object[] outer;
    private final KeyRanges ranges;
    private final Table source;
    private final Savepoint opened;
    private RowCursor cursor;
    private long pauseInterval = Long.MAX_VALUE;
    private long rowsSincePause;

    Scan(Execution execution, Object[] outer, KeyRanges ranges) {
      this.execution = execution;
      this.outer = outer;
      this.ranges = ranges;
      this.source = execution.table(table);
      this.opened = updates ? execution.transaction().savepoint() : null;
    }

    /** Makes {@link #next} also return null after this many stored rows of one range. */
    void pauseEvery(long rows) {
      pauseInterval = rows;
    }

    /** After {@link #next} has returned null: whether it can continue. */
    boolean paused() {
      return cursor != null;
    }

    /** See {@link RowCursor#splitOff}. Only while the scan is paused. */
    Supplier<RowCursor> splitOff() {
      return cursor.splitOff();
    }

    private RowCursor open(KeyRange range) {
      return search != null
          ? search.open(execution, source, mode)
          : source.scan(execution.transaction(), index, range, reverse, indexOnly, mode);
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
          rowsSincePause = 0;
          if (updates) {
            cursor.skipRowsWrittenSince(opened);
            cursor.readSemiConsistently(committed -> matching(committed, outer, execution) != null);
          }
        }
        if (rowsSincePause++ == pauseInterval) {
          rowsSincePause = 0;
          return null;
        }
        int locks = locks(execution);
        Row row = cursor.next();
        if (row == null) {
          cursor.close();
          cursor = null;
          continue;
        }
        execution.tick();
        execution.count(
            keys == null && index.primary()
                ? StatusCounter.HANDLER_READ_RND_NEXT
                : StatusCounter.HANDLER_READ_NEXT);
        Object[] values = read(row, outer, execution, locks);
        if (values != null) {
          return values;
        }
      }
    }

    @Override
    public void close() {
      ranges.close();
      if (cursor != null) {
        cursor.close();
        cursor = null;
      }
    }
  }
}
