package io.polarj.sql.exec.interpreter;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.statement.ResultValues;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.RowSink;
import io.polarj.sql.spill.RowQueue;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/** An open cursor. It holds all of its rows, in memory or in a temporary file. */
final class Cursor implements RowSink, AutoCloseable {
  private final RowQueue rows;
  private List<ResultColumn> columns = List.of();

  Cursor(RowQueue rows) {
    this.rows = rows;
  }

  void fetch(List<ProgramVariable> targets, Session session) {
    if (targets.size() != columns.size()) {
      throw SqlError.SP_WRONG_NO_OF_FETCH_ARGS.with();
    }
    Object[] row = rows.poll();
    if (row == null) {
      throw SqlError.NO_DATA.with();
    }
    for (int i = 0; i < targets.size(); i++) {
      ResultValues.assign(targets.get(i), row[i], columns.get(i).type(), session);
    }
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
  public void ok(long affectedRows, long lastInsertId, String info) {
    throw new IllegalStateException("a cursor needs a query");
  }

  @Override
  public void close() {
    rows.close();
  }
}
