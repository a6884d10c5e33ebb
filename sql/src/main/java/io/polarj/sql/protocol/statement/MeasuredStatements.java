package io.polarj.sql.protocol.statement;

import io.polarj.sql.audit.Secrets;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.variable.SlowLogVariables;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.Redirect;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StatementQuota;
import io.polarj.sql.session.monitor.NodeStatistics;
import io.polarj.sql.session.monitor.RecentStatements;
import io.polarj.sql.session.monitor.SessionStatistics;
import io.polarj.sql.session.monitor.SlowQueryLog;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.session.monitor.StatementOutcome;
import io.polarj.sql.session.result.ResultSink;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Runs the statements that a client sends, and records them in the statistics and the slow query
 * log. Owned by the connection's thread.
 */
public final class MeasuredStatements {
  private final StatementExecutor executor;
  private final Session session;
  private final NodeStatistics node;
  private final StatementQuota quota;
  private VariableValues variables;
  private LexerOptions lexer;
  private long slowNanos;

  public MeasuredStatements(StatementExecutor executor, Session session) {
    this.executor = executor;
    this.session = session;
    this.quota = new StatementQuota(session);
    this.node = session.services().sessions().statistics();
  }

  public void execute(String sql, ResultSink sink) {
    String schema = session.currentSchema();
    begin(sql);
    try {
      if (!session.placement().effects().replay(sink)) {
        charge(sql);
        executor.execute(sql, sink);
      }
    } catch (SqlException e) {
      end(sql, digest(schema).failedWith(e.error()), true, 0);
      throw e;
    } catch (Redirect e) {
      session.statistics().abandon();
      throw e;
    }
    end(sql, digest(schema), false, sink.affectedRows());
  }

  public void execute(PreparedHandle handle, Object[] parameters, ResultSink sink) {
    String sql = handle.statement().sql();
    begin(sql);
    try {
      if (!session.placement().effects().replay(sink)) {
        charge(sql);
        executor.execute(handle.statement(), parameters, sink);
      }
    } catch (SqlException e) {
      end(sql, handle.digest(), true, 0);
      throw e;
    } catch (Redirect e) {
      session.statistics().abandon();
      throw e;
    }
    end(sql, handle.digest(), false, sink.affectedRows());
  }

  private void charge(String sql) {
    try {
      quota.charge(sql, lexer);
    } catch (SqlException e) {
      throw session.audit().rejected(sql, e);
    }
  }

  private StatementDigest digest(String schema) {
    return session.statistics().digest(node.digests(), schema, session.statistics().text(), lexer);
  }

  private void begin(String sql) {
    if (variables != session.variables().values()) {
      variables = session.variables().values();
      lexer = session.variables().parserOptions().lexer();
      slowNanos = session.variable(SlowLogVariables.LONG_QUERY_TIME).movePointRight(9).longValue();
    }
    session.statistics().begin(sql);
  }

  private void end(String sql, StatementDigest digest, boolean failed, long affectedRows) {
    StatementOutcome outcome =
        new StatementOutcome(
            failed,
            affectedRows,
            failed ? 0 : session.warnings().count(),
            session.services().clock().wallMillis());
    SessionStatistics.Cost cost = session.statistics().end(node.digests(), digest, outcome);
    if (cost.nanos() >= slowNanos
        && cost.rowsExamined() >= session.variable(SlowLogVariables.MIN_EXAMINED_ROWS)
        && !session.statistics().internal()) {
      recordSlow(sql, digest, cost, failed);
    }
    session.statistics().forgetPlan();
  }

  private void recordSlow(
      String sql, StatementDigest digest, SessionStatistics.Cost cost, boolean failed) {
    session.statistics().increment(StatusCounter.SLOW_QUERIES);
    ProcessInfo client = session.process();
    long millis = session.services().clock().wallMillis();
    node.recent()
        .addSlowQuery(
            new RecentStatements.Execution(
                millis, client.id(), client.user(), digest.schema(), digest.text(), cost.nanos()),
            cost,
            failed,
            session.statistics().explain(),
            digest.hash());
    VariableValues globals = session.services().globals().values();
    if (globals.get(SlowLogVariables.ENABLED)) {
      Instant now = Instant.ofEpochMilli(millis);
      StatementDigest logged =
          failed && Secrets.mayOccurIn(sql, digest.schema()) ? digest.withoutNames() : digest;
      node.slowLog()
          .append(
              Path.of(globals.get(SlowLogVariables.FILE)),
              new SlowQueryLog.Entry(
                  now, client.id(), client.user(), client.host(), sql, logged, cost));
    }
  }
}
