package io.polarj.sql.session;

import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableReference;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;

/** System variables as clients see them, including those derived from the session's state. */
public final class ReportedVariables {
  private ReportedVariables() {}

  /** The value of {@code @@name}. The name may have a scope prefix. */
  public static Object value(Session session, String name) {
    VariableReference reference = VariableReference.parse(name);
    session.placement().readsVariable(reference);
    SystemVariable<?> variable = reference.variable();
    if (variable == Variables.MAX_USER_CONNECTIONS && reference.scope() == VariableScope.SESSION) {
      return session.variable(Variables.MAX_USER_CONNECTIONS);
    }
    reference.requireScope();
    return source(session, variable, reference.scope(), true).toSql(variable);
  }

  /** The rows of SHOW VARIABLES, ordered by name. */
  public static Map<String, String> show(Session session, VariableScope scope) {
    Map<String, String> rows = new TreeMap<>();
    for (SystemVariable<?> variable : VariableCatalog.all()) {
      if (scope != VariableScope.GLOBAL || variable.scope() != VariableScope.SESSION) {
        rows.put(variable.name(), source(session, variable, scope, false).show(variable));
      }
    }
    if (scope != VariableScope.GLOBAL) {
      rows.put("identity", rows.get(Variables.LAST_INSERT_ID.name()));
    }
    return rows;
  }

  /** A snapshot that has the variable's current value. */
  private static VariableValues source(
      Session session, SystemVariable<?> variable, VariableScope scope, boolean mayWait) {
    boolean global = scope == VariableScope.GLOBAL || variable.scope() == VariableScope.GLOBAL;
    VariableValues stored =
        global ? session.services().globals().values() : session.variables().values();
    return switch (variable.name()) {
      case "read_only" ->
          session.writes().readOnlyEndpoint() ? stored.with(Variables.READ_ONLY, true) : stored;
      case "super_read_only" ->
          session.writes().readOnlyEndpoint()
              ? stored.with(Variables.SUPER_READ_ONLY, true)
              : stored;
      case "innodb_read_only" ->
          stored.with(Variables.INNODB_READ_ONLY, session.writes().readOnlyEndpoint());
      case "log_bin", "gtid_mode", "gtid_executed", "gtid_purged" ->
          session.binlog().report(stored, variable, mayWait);
      case "last_insert_id" ->
          stored.with(Variables.LAST_INSERT_ID, session.counters().lastInsertId());
      case "polarj_commit_position" ->
          stored.with(ReplicationVariables.COMMIT_POSITION, session.consistency().position());
      case "polarj_read_consistency" ->
          global
              ? stored
              : stored.with(ReplicationVariables.READ_CONSISTENCY, session.consistency().level());
      case "statement_id" -> stored.with(Variables.STATEMENT_ID, session.statement().id());
      case "warning_count" ->
          stored.with(Variables.WARNING_COUNT, session.warnings().previousCount());
      case "error_count" -> stored.with(Variables.ERROR_COUNT, session.warnings().previousErrors());
      case "timestamp" ->
          stored.with(
              Variables.TIMESTAMP,
              BigDecimal.valueOf(
                  ChronoUnit.MICROS.between(Instant.EPOCH, session.statementTime()), 6));
      default -> stored;
    };
  }
}
