package io.polarj.sql.session.result;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/**
 * Receives a statement's result: either {@link #columns}, the rows and {@link #end}, or a single
 * {@link #ok}. Values have the Java classes that {@link io.polarj.engine.schema.TypeKind} lists for
 * the column's type. A character column also accepts {@code byte[]} (UTF-8, as stored). Calls may
 * block on a slow client. A failed statement throws instead.
 */
public interface ResultSink {
  void columns(List<ResultColumn> columns);

  /** The array may be reused by the caller after the call. */
  void row(Object[] values);

  void end();

  /**
   * {@code info}: the text after the counts, such as {@code Rows matched: 1 Changed: 1 Warnings:
   * 0}, or empty.
   */
  void ok(long affectedRows, long lastInsertId, String info);

  /** A sink for a result set that a procedure sends before the outcome of its CALL. */
  default ResultSink additionalResult(boolean outParameters) {
    throw SqlError.SP_BADSELECT.with();
  }

  /** The count of the latest {@link #ok}, if this sink keeps it. */
  default long affectedRows() {
    return 0;
  }
}
