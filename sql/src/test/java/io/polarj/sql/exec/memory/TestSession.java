package io.polarj.sql.exec.memory;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.DetachedSession;
import io.polarj.sql.session.UserVariable;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import io.polarj.sql.variable.SystemVariable;
import io.polarj.sql.variable.VariableValues;
import io.polarj.sql.variable.Variables;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A session without a connection. */
public final class TestSession extends DetachedSession {
  private final Engine engine;
  private final Map<String, Object> userVariables = new HashMap<>();
  public VariableValues systemVariables =
      VariableValues.DEFAULTS
          .with(Variables.PSEUDO_THREAD_ID, 7L)
          .with(
              Variables.SQL_MODE,
              SqlModes.of(SqlMode.ONLY_FULL_GROUP_BY, SqlMode.STRICT_TRANS_TABLES));
  public final List<String> warnings = new ArrayList<>();
  public String schema;
  public boolean strict = true;

  public Instant now = Instant.parse("2026-03-01T12:00:00Z");
  public boolean killed;
  public long lastRowCount = -1;
  private Transaction transaction;
  private boolean explicit;
  private long lastInsertId;
  private long foundRows;

  public TestSession(Engine engine, String schema) {
    this.engine = engine;
    this.schema = schema;
  }

  public void begin() {
    transaction();
    explicit = true;
  }

  /** Ends a statement as a real session does. */
  public void statementEnds(boolean failed) {
    if (!explicit && transaction != null && transaction.active()) {
      if (failed) {
        transaction.rollback();
      } else {
        transaction.commit();
      }
    }
    if (!explicit) {
      transaction = null;
    }
  }

  public void end(boolean commit) {
    if (transaction != null && transaction.active()) {
      if (commit) {
        transaction.commit();
      } else {
        transaction.rollback();
      }
    }
    transaction = null;
    explicit = false;
  }

  @Override
  public long connectionId() {
    return 7;
  }

  @Override
  public String user() {
    return "root@localhost";
  }

  @Override
  public String currentSchema() {
    return schema;
  }

  @Override
  public <T> T variable(SystemVariable<T> variable) {
    return systemVariables.get(variable);
  }

  @Override
  public Object userVariable(String name) {
    return userVariables.get(name);
  }

  @Override
  public void userVariable(String name, UserVariable value) {
    userVariables.put(name, value.value());
  }

  @Override
  public long lastInsertId() {
    return lastInsertId;
  }

  @Override
  public void lastInsertId(long value) {
    lastInsertId = value;
  }

  @Override
  public long rowCount() {
    return lastRowCount;
  }

  @Override
  public long foundRows() {
    return foundRows;
  }

  @Override
  public void foundRows(long rows) {
    foundRows = rows;
  }

  @Override
  public Instant statementTime() {
    return now;
  }

  @Override
  public ZoneId timeZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public boolean strictMode() {
    return strict;
  }

  @Override
  public String planKey() {
    return schema + "|" + systemVariables.planKey();
  }

  @Override
  public void warn(ErrorCode error, Object... arguments) {
    warnings.add("Warning " + error.code() + " " + error.with(arguments).getMessage());
  }

  @Override
  public void note(ErrorCode error, Object... arguments) {
    warnings.add("Note " + error.code() + " " + error.with(arguments).getMessage());
  }

  @Override
  public int warningCount() {
    return warnings.size();
  }

  @Override
  public Transaction transaction() {
    if (transaction == null) {
      transaction = engine.begin(IsolationLevel.REPEATABLE_READ, false);
    }
    return transaction;
  }

  @Override
  public void implicitCommit() {
    end(true);
  }

  @Override
  public void checkInterrupted() {
    if (killed) {
      throw SqlError.QUERY_INTERRUPTED.with();
    }
  }
}
