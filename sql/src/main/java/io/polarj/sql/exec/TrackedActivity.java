package io.polarj.sql.exec;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.lex.ExpressionCalls;
import io.polarj.sql.metadata.variable.TrackingVariables;
import io.polarj.sql.metadata.variable.TrackingVariables.TransactionInfo;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.TransactionActivity;
import io.polarj.sql.session.TransactionActivity.Event;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tells session tracking what a plan does in its transaction. */
@NullMarked
final class TrackedActivity {
  /** The functions that MySQL considers unsafe to repeat on another server. */
  private static final Set<String> UNSAFE_FUNCTIONS =
      Set.of(
          "CURRENT_USER",
          "FOUND_ROWS",
          "GET_LOCK",
          "IS_FREE_LOCK",
          "IS_USED_LOCK",
          "LOAD_FILE",
          "RAND",
          "RANDOM_BYTES",
          "RELEASE_ALL_LOCKS",
          "RELEASE_LOCK",
          "ROW_COUNT",
          "SESSION_USER",
          "SLEEP",
          "SYSDATE",
          "SYSTEM_USER",
          "USER",
          "UUID",
          "UUID_SHORT",
          "VERSION");

  private TrackedActivity() {}

  static void record(StatementPlan plan, Session session) {
    if (session.variable(TrackingVariables.TRANSACTION_INFO) == TransactionInfo.OFF
        || !session.transactions().open()) {
      return;
    }
    TransactionActivity activity = session.transactions().activity();
    for (TableDef table : plan.basis().tables()) {
      activity.record(plan.locksToWrite(table) ? Event.WRITE : Event.READ);
    }
    String sql = session.statement().text();
    if (sql != null
        && ExpressionCalls.any(
            sql, session.variables().parserOptions().lexer(), UNSAFE_FUNCTIONS)) {
      activity.record(Event.UNSAFE_STATEMENT);
    }
  }
}
