package io.polarj.sql.operator.order;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;

/** LIMIT and OFFSET, each null when absent. */
public record Limits(Expr limit, Expr offset) {
  public long limitRows(Execution execution) {
    return value(limit, Long.MAX_VALUE, execution);
  }

  public long skippedRows(Execution execution) {
    return value(offset, 0, execution);
  }

  /** Limits that end at the same row but skip none. */
  public Limits includingSkipped() {
    return new Limits(
        (row, context) -> {
          long end = value(limit, Long.MAX_VALUE, context) + value(offset, 0, context);
          return end < 0 ? Long.MAX_VALUE : end;
        },
        null);
  }

  private static long value(Expr expr, long absent, EvalContext execution) {
    if (expr == null) {
      return absent;
    }
    Object value = expr.eval(Execution.NO_ROW, execution);
    if (value == null) {
      return 0;
    }
    if (!(value instanceof Number number) || number.doubleValue() < 0) {
      throw SqlError.WRONG_ARGUMENTS.with("LIMIT");
    }
    // A limit of 18446744073709551615 conventionally means all rows.
    return number.doubleValue() >= 0x1p63 ? Long.MAX_VALUE : number.longValue();
  }
}
