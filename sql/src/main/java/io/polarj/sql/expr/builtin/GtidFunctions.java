package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.dynamic;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;
import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.sql.context.QueryContext;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.gtid.GtidSet;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.concurrent.locks.LockSupport;

/** Functions of GTID sets. */
final class GtidFunctions {
  private static final long MIN_POLL_NANOS = 1_000_000;
  private static final long MAX_POLL_NANOS = 20_000_000;

  private GtidFunctions() {}

  static void register() {
    strict(
        "GTID_SUBSET",
        2,
        2,
        always(MySqlTypes.TRUTH),
        (a, c) -> {
          GtidSet subset = gtids(a[0]);
          return Truth.of(gtids(a[1]).containsAll(subset));
        });
    strict(
        "GTID_SUBTRACT", 2, 2, text(1 << 24), (a, c) -> gtids(a[0]).minus(gtids(a[1])).toString());
    dynamic(
        "WAIT_FOR_EXECUTED_GTID_SET",
        VOLATILE,
        1,
        2,
        always(MySqlTypes.BIGINT),
        GtidFunctions::await);
  }

  /** Returns 0 once this node has the transactions, or 1 at the timeout. A timeout of 0 is none. */
  private static Object await(Object[] arguments, EvalContext context) {
    QueryContext session = context.session();
    GtidSet wanted = gtids(arguments[0] == null ? "NULL" : arguments[0]);
    Object timeout = arguments.length < 2 ? 0L : arguments[1];
    double seconds = timeout == null ? -1 : Values.toDouble(timeout);
    if (seconds < 0) {
      throw SqlError.WRONG_ARGUMENTS.with("WAIT_FOR_EXECUTED_GTID_SET.");
    }
    long start = System.nanoTime();
    while (!executed(session).containsAll(wanted)) {
      long waitedNanos = System.nanoTime() - start;
      if (seconds > 0 && waitedNanos >= seconds * 1e9) {
        return 1L;
      }
      session.checkInterrupted();
      LockSupport.parkNanos(Math.clamp(waitedNanos / 8, MIN_POLL_NANOS, MAX_POLL_NANOS));
    }
    return 0L;
  }

  private static GtidSet executed(QueryContext session) {
    return session
        .functions()
        .executedGtids()
        .orElseThrow(() -> ReplicationError.GTID_MODE_OFF.with("use WAIT_FOR_EXECUTED_GTID_SET"));
  }

  private static GtidSet gtids(Object value) {
    return GtidSet.parse(Values.toText(value));
  }
}
