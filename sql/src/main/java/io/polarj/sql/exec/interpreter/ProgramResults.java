package io.polarj.sql.exec.interpreter;

import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/**
 * Receives the outcomes of a program's statements. Result sets go to the client, and row counts to
 * ROW_COUNT().
 */
final class ProgramResults implements ResultSink {
  private final Session session;
  private final ResultSink client;
  private ResultSink open;

  ProgramResults(Session session, ResultSink client) {
    this.session = session;
    this.client = client;
  }

  @Override
  public void columns(List<ResultColumn> columns) {
    open = client.additionalResult(false);
    open.columns(columns);
  }

  @Override
  public void row(Object[] values) {
    open.row(values);
  }

  /** Also ends a result set that a handled error has interrupted. */
  @Override
  public void end() {
    if (open != null) {
      open.end();
      open = null;
      session.counters().rowCount(-1);
    }
  }

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {
    session.counters().rowCount(affectedRows);
  }
}
