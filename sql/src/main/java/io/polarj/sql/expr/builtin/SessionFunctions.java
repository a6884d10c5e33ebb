package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.dynamic;
import static io.polarj.sql.expr.function.FunctionRegistry.text;
import static io.polarj.sql.expr.function.Volatility.STABLE;
import static io.polarj.sql.expr.function.Volatility.STABLE_IN_CONDITIONS;
import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.AccountText;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.calcite.rex.RexCall;

/** Functions that read or change session state. */
public final class SessionFunctions {
  private static final long SLEEP_SLICE_NANOS = 50_000_000;

  private SessionFunctions() {}

  public static void register() {
    dynamic(
        "@",
        VOLATILE,
        1,
        1,
        text(255),
        (a, c) -> c.session().functions().userVariable((String) a[0]).value());
    dynamic(
        MySqlFunction.UNCHANGED_VARIABLE,
        STABLE_IN_CONDITIONS,
        1,
        1,
        text(255),
        (a, c) -> c.session().functions().userVariable((String) a[0]).value());
    dynamic("@:=", VOLATILE, 2, 2, a -> a.get(1), (CallCompiler) SessionFunctions::assignment);
    dynamic(
        "@@",
        STABLE_IN_CONDITIONS,
        1,
        1,
        text(255),
        (a, c) -> c.session().functions().systemVariable((String) a[0]));
    dynamic("DATABASE", STABLE, 0, 0, text(64), (a, c) -> c.session().currentSchema());
    alias("SCHEMA", "DATABASE");
    dynamic("USER", STABLE, 0, 0, text(288), (a, c) -> c.session().functions().user());
    dynamic(
        "CURRENT_USER",
        STABLE,
        0,
        0,
        text(288),
        (a, c) -> c.session().privileges().account().toString());
    alias("SESSION_USER", "USER");
    alias("SYSTEM_USER", "USER");
    dynamic("CURRENT_ROLE", STABLE, 0, 0, text(1024), (a, c) -> currentRole(c.session()));
    dynamic(
        "STATEMENT_DIGEST",
        STABLE,
        1,
        1,
        text(64),
        (a, c) ->
            a[0] == null ? null : c.session().functions().statementDigest(Values.toText(a[0])));
    dynamic("VERSION", STABLE, 0, 0, text(64), (a, c) -> c.settings().variable(Variables.VERSION));
    dynamic(
        "CONNECTION_ID",
        STABLE,
        0,
        0,
        always(MySqlTypes.UNSIGNED_BIGINT),
        (a, c) -> c.settings().variable(Variables.PSEUDO_THREAD_ID));
    dynamic(
        "LAST_INSERT_ID",
        STABLE_IN_CONDITIONS,
        0,
        1,
        always(MySqlTypes.UNSIGNED_BIGINT),
        (a, c) -> {
          if (a.length == 1) {
            c.session().counters().overrideLastInsertId(a[0] == null ? 0 : Values.toBits(a[0]));
            return a[0] == null ? null : Values.unsigned(Values.toBits(a[0]));
          }
          return Values.unsigned(c.session().counters().lastInsertId());
        });
    dynamic(
        "MYSQL_QUERY_ATTRIBUTE_STRING",
        STABLE,
        1,
        1,
        text(1024),
        (a, c) ->
            a[0] == null ? null : c.session().functions().queryAttribute(Values.toText(a[0])));
    locks();
    dynamic(
        "ROW_COUNT",
        STABLE,
        0,
        0,
        always(MySqlTypes.BIGINT),
        (a, c) -> c.session().counters().rowCount());
    dynamic(
        "FOUND_ROWS",
        STABLE,
        0,
        0,
        always(MySqlTypes.BIGINT),
        (a, c) -> c.session().counters().foundRows());
    dynamic("UUID", VOLATILE, 0, 0, text(36), (a, c) -> UUID.randomUUID().toString());
    dynamic(
        "SLEEP",
        VOLATILE,
        1,
        1,
        always(MySqlTypes.BIGINT),
        (a, c) -> sleep(a[0] == null ? 0 : Values.toDouble(a[0]), c));
  }

  private static Expr assignment(RexCall call, List<Expr> operands) {
    ColumnType type = MySqlTypes.columnType(call.getType());
    return (row, context) -> {
      Object value = operands.get(1).eval(row, context);
      context
          .session()
          .functions()
          .userVariable((String) operands.get(0).eval(row, context), UserVariable.of(value, type));
      return value;
    };
  }

  private static void locks() {
    dynamic(
        "GET_LOCK",
        VOLATILE,
        2,
        2,
        always(MySqlTypes.BIGINT),
        (a, c) ->
            a[0] == null || a[1] == null
                ? null
                : Truth.of(
                    c.session().functions().lock(Values.toText(a[0]), Values.toDouble(a[1]))));
    dynamic(
        "RELEASE_LOCK",
        VOLATILE,
        1,
        1,
        always(MySqlTypes.BIGINT),
        (a, c) -> {
          Boolean own = a[0] == null ? null : c.session().functions().unlock(Values.toText(a[0]));
          return own == null ? null : Truth.of(own);
        });
    dynamic(
        "RELEASE_ALL_LOCKS",
        VOLATILE,
        0,
        0,
        always(MySqlTypes.BIGINT),
        (a, c) -> (long) c.session().functions().unlockAll());
    dynamic(
        "IS_USED_LOCK",
        STABLE_IN_CONDITIONS,
        1,
        1,
        always(MySqlTypes.BIGINT),
        (a, c) -> a[0] == null ? null : c.session().functions().lockHolder(Values.toText(a[0])));
    dynamic(
        "IS_FREE_LOCK",
        STABLE_IN_CONDITIONS,
        1,
        1,
        always(MySqlTypes.BIGINT),
        (a, c) ->
            a[0] == null
                ? null
                : Truth.of(c.session().functions().lockHolder(Values.toText(a[0])) == null));
  }

  /** As in MySQL, an interrupted statement without tables does not fail, and SLEEP returns 1. */
  private static Object sleep(double seconds, EvalContext context) {
    QueryContext session = context.session();
    long end = System.nanoTime() + (long) (Math.min(seconds, 1e6) * 1e9);
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      try {
        session.checkInterrupted();
      } catch (SqlException interrupted) {
        if (!context.withoutTables() || session.inStoredProgram()) {
          throw interrupted;
        }
        return 1L;
      }
      LockSupport.parkNanos(Math.min(left, SLEEP_SLICE_NANOS));
    }
    return 0L;
  }

  private static String currentRole(QueryContext session) {
    List<AccountName> roles = session.privileges().activeRoles();
    return roles.isEmpty() ? "NONE" : AccountText.names(roles);
  }
}
