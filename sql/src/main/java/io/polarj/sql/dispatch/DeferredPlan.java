package io.polarj.sql.dispatch;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import java.util.List;
import java.util.function.Function;

/**
 * A prepared statement that can move to another node. There it is prepared again at its first use,
 * in the database and under the parser settings of its original preparation.
 */
public final class DeferredPlan implements AutoCloseable {
  private static final List<SystemVariable<?>> PARSER_SETTINGS =
      List.of(
          Variables.SQL_MODE,
          CharsetVariables.CHARACTER_SET_CLIENT,
          CharsetVariables.CHARACTER_SET_CONNECTION);

  private static final long ENTRY_BYTES = 256;

  private final String sql;
  private final String schema;
  private final VariableValues settings;
  private final Allocation memory;
  private PreparedPlan plan;

  /** A statement that the session has just prepared. Throws if there is no memory to keep it. */
  public DeferredPlan(PreparedPlan plan, Session session) {
    sql = plan.sql();
    schema = plan.schema();
    VariableValues kept = VariableValues.DEFAULTS;
    for (SystemVariable<?> variable : PARSER_SETTINGS) {
      kept = kept.withValueOf(session.variables().values(), variable);
    }
    settings = kept;
    memory = session.memory().allocate(bytes(session, plan));
    this.plan = plan;
  }

  /** Throws if the session may not prepare another statement. */
  public static void requireRoom(Session session) {
    long limit = session.variable(Variables.MAX_PREPARED_STMT_COUNT);
    if (session.statistics().preparedStatements() >= limit) {
      throw SqlError.MAX_PREPARED_STMT_COUNT_REACHED.with(limit);
    }
  }

  public String sql() {
    return sql;
  }

  private long textBytes(Session session) {
    return session.stateBytes(ENTRY_BYTES + HeapSize.of(sql));
  }

  private long bytes(Session session, PreparedPlan prepared) {
    StatementSize size = StatementSize.of(sql, session.variables().parserOptions().lexer());
    return textBytes(session) + size.treeBytes(prepared.columns().size());
  }

  public DeferredPlan(StateReader in, Session session) {
    sql = in.text();
    schema = in.text();
    settings = in.variables();
    memory = session.memory().allocate(textBytes(session));
  }

  public StateWriter write(StateWriter out) {
    return out.text(sql).text(schema).variables(settings, PARSER_SETTINGS);
  }

  public PreparedPlan get(Session session, Function<String, PreparedPlan> prepare) {
    if (plan == null) {
      session
          .database()
          .runIn(
              schema,
              () ->
                  session
                      .variables()
                      .withValues(
                          settings, PARSER_SETTINGS, () -> keep(session, prepare.apply(sql))));
    }
    return plan;
  }

  private void keep(Session session, PreparedPlan prepared) {
    memory.resize(bytes(session, prepared));
    plan = prepared;
  }

  /** Releases the statement's memory. */
  @Override
  public void close() {
    memory.close();
  }
}
