package io.polarj.sql.exec.interpreter;

import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.result.RowSink;
import org.jspecify.annotations.NullMarked;

/** Receives the results of a program that has no client. */
@NullMarked
final class DiscardedResults implements RowSink {
  @Override
  public void row(Object[] values) {}

  @Override
  public ResultSink additionalResult(boolean outParameters) {
    return this;
  }
}
