package io.polarj.sql.interpreter;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.ResultValues;
import io.polarj.sql.expr.StatementMemory;
import io.polarj.sql.program.ProgramVariable;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.session.SessionContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * An open cursor. It holds all of its rows, which count against the memory budget of statements.
 */
final class Cursor implements ResultSink, AutoCloseable {
  private final Deque<Object[]> rows = new ArrayDeque<>();
  private final StatementMemory memory;
  private List<ResultColumn> columns = List.of();

  Cursor(StatementMemory memory) {
    this.memory = memory;
  }

  void fetch(List<ProgramVariable> targets, SessionContext session) {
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
    memory.keepRow(values);
    rows.add(values.clone());
  }

  @Override
  public void end() {}

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {
    throw new IllegalStateException("a cursor needs a query");
  }

  @Override
  public void close() {
    memory.close();
  }
}
