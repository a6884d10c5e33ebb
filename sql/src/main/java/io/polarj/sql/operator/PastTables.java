package io.polarj.sql.operator;

import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.TypedValue;
import io.polarj.sql.value.temporal.PointInTime;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Opens read-only views of tables at past times, in the session's transaction. */
@NullMarked
public final class PastTables {
  private PastTables() {}

  /** {@code time} was compiled as a value to store, so that NOW() yields an instant. */
  public static Table open(Table current, Expr time, Execution execution) {
    Object result = time.eval(Execution.NO_ROW, execution);
    Object value = result instanceof TypedValue typed ? typed.value() : result;
    QueryContext session = execution.session();
    return open(
        current, PointInTime.of(value, session.timeZone()), execution.transaction(), session);
  }

  /** Throws error 1412, with the oldest time available, if the table's history lacks the time. */
  public static Table open(
      Table current, Instant time, Transaction transaction, QueryContext session) {
    try {
      return current.asOf(transaction, time);
    } catch (EngineException.HistoryUnavailable e) {
      session.placement().preferPrimary(); // The primary knows more recent times than a replica.
      String oldest =
          e.oldest()
              .map(first -> PointInTime.text(first, session.timeZone()))
              .map(text -> ". The oldest time available is '" + text + "'")
              .orElse("");
      throw new SqlException(
          SqlError.TABLE_DEF_CHANGED, "History unavailable: " + e.reason() + oldest, e);
    }
  }
}
