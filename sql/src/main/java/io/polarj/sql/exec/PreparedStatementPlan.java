package io.polarj.sql.exec;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ParameterContext;
import io.polarj.sql.value.type.ParameterType;
import io.polarj.sql.value.type.ResultColumn;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;

/**
 * A prepared statement and its most recent plan. It always runs in {@code schema}, the database
 * that was current when it was prepared. Belongs to one session, and is not thread-safe.
 */
final class PreparedStatementPlan implements PreparedPlan {
  private final String schema;
  private final Outline outline;
  private final Statement statement;
  private final int parameterCount;
  private final List<ResultColumn> columns;
  private ParameterContexts contexts = ParameterContexts.UNKNOWN;

  /** Only the plan cache keeps plans alive, so that its limit covers them all. */
  private WeakReference<StatementPlan> recent;

  private String planKey;
  private ParameterType[] types;
  private String ruleHints;

  /** The text that rules match. Null for an expression. */
  private Outline written;

  private StatementDigest digest;

  PreparedStatementPlan(
      String schema,
      Outline outline,
      Statement statement,
      int parameterCount,
      List<ResultColumn> columns) {
    this.schema = schema;
    this.outline = outline;
    this.written = outline;
    this.statement = statement;
    this.parameterCount = parameterCount;
    this.columns = List.copyOf(columns);
  }

  @Override
  public String schema() {
    return schema;
  }

  @Override
  public String sql() {
    return outline.text();
  }

  @Override
  public Outline outline() {
    return outline;
  }

  @Override
  public Statement statement() {
    return statement;
  }

  @Override
  public int parameterCount() {
    return parameterCount;
  }

  @Override
  public List<ResultColumn> columns() {
    return columns;
  }

  @Override
  public ColumnType parameterType(int index) {
    ParameterContext context = context(index);
    return context == ParameterContext.COUNT
        ? MySqlTypes.UNSIGNED_BIGINT
        : context.type().columnType();
  }

  /** The text in keys of the plan cache. The version can rise while a statement is prepared. */
  String cacheText() {
    return sql().contains("/*!") ? outline.lexerOptions().version() + " " + sql() : sql();
  }

  ParameterContext context(int index) {
    return index < contexts.list().size() ? contexts.list().get(index) : ParameterContext.ANY;
  }

  ParameterContexts contexts() {
    return contexts;
  }

  void contexts(ParameterContexts inferred) {
    contexts = inferred;
  }

  /** For a statement whose {@link #sql} is only a key of the plan cache. The text may be null. */
  PreparedStatementPlan writtenAs(Outline text) {
    written = text;
    return this;
  }

  /** Null for an expression. */
  Outline written() {
    return written;
  }

  StatementDigest digest(Session session) {
    if (digest == null) {
      digest = StatementRules.digest(session, written.text(), written.lexerOptions());
    }
    return digest;
  }

  PlanSubject subject(Session session, String hints) {
    return new PlanSubject(
        schema,
        written == null ? null : written.text(),
        session.variables().parserOptions(),
        written == null || written == outline ? null : statement,
        hints);
  }

  /** Whether it is a query or DML. */
  boolean planned() {
    return statement instanceof Statement.Query || statement instanceof Statement.Dml;
  }

  /** Returns the most recent plan if it is still valid for these types, or null. */
  StatementPlan current(String sessionKey, ParameterType[] givenTypes, String hints) {
    StatementPlan plan = recent == null ? null : recent.get();
    return plan != null
            && plan.basis().cacheable()
            && plan.basis().current()
            && planKey.equals(sessionKey)
            && ruleHints.equals(hints)
            && Arrays.equals(types, givenTypes)
        ? plan
        : null;
  }

  void current(StatementPlan newPlan, String sessionKey, ParameterType[] newTypes, String hints) {
    ruleHints = hints;
    recent = new WeakReference<>(newPlan);
    planKey = sessionKey;
    types = newTypes;
  }
}
