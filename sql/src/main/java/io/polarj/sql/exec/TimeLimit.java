package io.polarj.sql.exec;

import io.polarj.sql.exec.statement.HintEffects;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.RuleHints;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.HintedVariables;
import org.jspecify.annotations.NullMarked;

/**
 * Applies max_execution_time, which limits only queries that change nothing. Each phase of a
 * statement knows more about it, and corrects the limit of the phase before.
 */
@NullMarked
final class TimeLimit {
  private TimeLimit() {}

  /** Only a parse can tell whether a hint raises the limit, or whether WITH begins a query. */
  static void beforeParsing(Session session, String sql) {
    long millis = session.variable(Variables.MAX_EXECUTION_TIME);
    if (millis > 0 && !sql.contains("/*+") && isPlainQuery(sql)) {
      session.statement().limitTime(millis);
    }
  }

  private static boolean isPlainQuery(String sql) {
    Lexer lexer = new Lexer(sql, LexerOptions.CLIENT);
    lexer.advance();
    return lexer.token().is("SELECT") || lexer.token().isOperator("(");
  }

  static void beforePlanning(Session session, Statement statement) {
    if (statement instanceof Statement.Query query) {
      try (HintedVariables _ = HintEffects.setVariables(query, session)) {
        limit(session, query.hints().maxExecutionMillis());
      }
    }
  }

  /** For a statement that must wait under its rule, which has these hints. */
  static void beforeWaiting(Session session, Statement statement, String ruleHints) {
    beforePlanning(session, ruleHints.isEmpty() ? statement : RuleHints.add(statement, ruleHints));
  }

  static void beforeRunning(Session session, StatementPlan plan) {
    if (plan.reads()) {
      limit(session, plan.basis().hints().maxExecutionMillis());
    } else {
      session.statement().limitTime(0);
    }
  }

  private static void limit(Session session, long hintedMillis) {
    session
        .statement()
        .limitTime(
            hintedMillis > 0 ? hintedMillis : session.variable(Variables.MAX_EXECUTION_TIME));
  }
}
