package io.polarj.sql.interpreter;

import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import java.util.List;

/** Receives the results of a program that has no client. */
final class DiscardedResults implements ResultSink {
  @Override
  public void columns(List<ResultColumn> columns) {}

  @Override
  public void row(Object[] values) {}

  @Override
  public void end() {}

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {}

  @Override
  public ResultSink additionalResult(boolean outParameters) {
    return this;
  }
}
