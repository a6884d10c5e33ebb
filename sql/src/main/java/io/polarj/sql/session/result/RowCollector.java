package io.polarj.sql.session.result;

import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;

/** Keeps the result of a query in memory. */
public final class RowCollector implements ResultSink {
  private final List<Object[]> rows = new ArrayList<>();
  private List<ResultColumn> columns = List.of();
  private long affectedRows;

  public List<Object[]> rows() {
    return rows;
  }

  public List<ResultColumn> columns() {
    return columns;
  }

  @Override
  public void columns(List<ResultColumn> resultColumns) {
    columns = resultColumns;
  }

  @Override
  public void row(Object[] values) {
    rows.add(values.clone());
  }

  @Override
  public void end() {}

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {
    this.affectedRows = affectedRows;
  }

  @Override
  public long affectedRows() {
    return affectedRows;
  }
}
