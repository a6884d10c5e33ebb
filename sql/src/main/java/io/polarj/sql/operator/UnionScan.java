package io.polarj.sql.operator;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.Savepoint;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Reads the ranges of several indexes in turn, or those of an index that repeats rows, and returns
 * a row only the first time it is found. Each branch checks the whole condition. Not thread-safe.
 */
final class UnionScan implements RowSource {
  private final Execution execution;
  private final Object[] outer;
  private final Iterator<TableAccess> branches;
  private final boolean repeatsRows;
  private final int[] keyColumns;
  private final Savepoint opened;
  private final KeyTable returned;
  private RowSource current = RowSource.EMPTY;

  UnionScan(TableAccess access, Execution execution, Object[] outer) {
    this.execution = execution;
    this.outer = outer;
    this.repeatsRows = access.repeatsRows();
    this.branches = (repeatsRows ? List.of(access) : access.union()).iterator();
    // In multi-table DML, the access has a definition that lists the row id as a column.
    this.keyColumns = execution.table(access.table()).def().rowKeyColumns();
    this.opened = access.savepoint(execution);
    this.returned = new KeyTable(execution.memory());
  }

  @Override
  public Object[] next() {
    Object[] row = current.next();
    while (row == null && branches.hasNext()) {
      current.close();
      TableAccess.Scan scan = branches.next().scan(execution, outer, opened);
      scan.returnOnly(this::isNew);
      current = scan;
      row = current.next();
    }
    return row;
  }

  private boolean isNew(Row row) {
    Object key =
        keyColumns.length == 1
            ? row.get(keyColumns[0])
            : new HashKey(Arrays.stream(keyColumns).mapToObj(row::get).toArray());
    return (repeatsRows || branches.hasNext()) ? returned.add(key) : returned.find(key) < 0;
  }

  @Override
  public void close() {
    try (returned) {
      current.close();
    }
  }
}
