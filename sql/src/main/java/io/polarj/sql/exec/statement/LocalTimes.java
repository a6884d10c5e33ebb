package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/** Converts TIMESTAMP values, which are stored in UTC, to the session's time zone. */
final class LocalTimes implements ResultSink {
  private final ResultSink sink;
  private final ZoneId zone;
  private final int[] columns;

  private LocalTimes(ResultSink sink, ZoneId zone, int[] columns) {
    this.sink = sink;
    this.zone = zone;
    this.columns = columns;
  }

  /** Returns the sink unchanged if no column needs conversion. */
  static ResultSink of(List<ResultColumn> columns, Session session, ResultSink sink) {
    int count = 0;
    for (ResultColumn column : columns) {
      count += column.type().kind() == TypeKind.TIMESTAMP ? 1 : 0;
    }
    if (count == 0 || session.timeZone().equals(ZoneOffset.UTC)) {
      return sink;
    }
    int[] stamps = new int[count];
    for (int i = columns.size() - 1; i >= 0; i--) {
      if (columns.get(i).type().kind() == TypeKind.TIMESTAMP) {
        stamps[--count] = i;
      }
    }
    return new LocalTimes(sink, session.timeZone(), stamps);
  }

  @Override
  public void row(Object[] values) {
    Object[] local = values.clone();
    for (int column : columns) {
      if (local[column] instanceof LocalDateTime utc) {
        local[column] = Temporals.local(utc, zone);
      }
    }
    sink.row(local);
  }

  @Override
  public void columns(List<ResultColumn> resultColumns) {
    sink.columns(resultColumns);
  }

  @Override
  public void end() {
    sink.end();
  }

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {
    sink.ok(affectedRows, lastInsertId, info);
  }
}
