package io.polarj.sql.front;

import io.polarj.engine.api.Transaction;
import io.polarj.sql.error.ErrorCode;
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

/** A session for tests of the front end: fixed time, no transaction. */
final class FrontSession extends DetachedSession {
  final List<String> warnings = new ArrayList<>();
  final Map<String, Object> variables = new HashMap<>();
  VariableValues systemVariables =
      VariableValues.DEFAULTS
          .with(Variables.PSEUDO_THREAD_ID, 7L)
          .with(Variables.SQL_MODE, SqlModes.of(SqlMode.ONLY_FULL_GROUP_BY));
  boolean strict = true;
  private long lastInsertId;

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
    return "test";
  }

  @Override
  public <T> T variable(SystemVariable<T> variable) {
    return systemVariables.get(variable);
  }

  @Override
  public Object userVariable(String name) {
    return variables.get(name);
  }

  @Override
  public void userVariable(String name, UserVariable value) {
    variables.put(name, value.value());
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
    return -1;
  }

  @Override
  public long foundRows() {
    return 0;
  }

  @Override
  public void foundRows(long rows) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Instant statementTime() {
    return Instant.parse("2024-02-29T12:34:56.789Z");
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
    return "test";
  }

  @Override
  public void warn(ErrorCode error, Object... arguments) {
    warnings.add(error.toString());
  }

  @Override
  public void note(ErrorCode error, Object... arguments) {
    warnings.add(error.toString());
  }

  @Override
  public int warningCount() {
    return warnings.size();
  }

  @Override
  public Transaction transaction() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void implicitCommit() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkInterrupted() {}
}
