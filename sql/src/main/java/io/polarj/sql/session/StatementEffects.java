package io.polarj.sql.session;

import io.polarj.engine.schema.Collation;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.monitor.Explainable;
import io.polarj.sql.monitor.StatusCounter;

/**
 * The session state that a statement changes besides rows: warnings, counters, user variables and
 * user locks. Only the session's thread uses it.
 */
public interface StatementEffects {
  /** Adds a warning for SHOW WARNINGS. */
  void warn(ErrorCode error, Object... arguments);

  /** A note-level warning. */
  void note(ErrorCode error, Object... arguments);

  int warningCount();

  /** Throws unless the database may store what the feature writes. */
  void requireFormat(FormatLevel needed, String feature);

  /** Adds one to a status counter. */
  void count(StatusCounter counter);

  void count(StatusCounter counter, long amount);

  /** Reports the text under which the plan of {@code sql} is cached. */
  void parameterized(String sql, String planText);

  /** Reports the plan that starts to run. */
  void runs(Explainable plan);

  /** The value of @name, null when unset. */
  Object userVariable(String name);

  void userVariable(String name, UserVariable value);

  /** The collation of @name, null unless it holds text. */
  Collation userVariableCollation(String name);

  /** LAST_INSERT_ID(). */
  long lastInsertId();

  void lastInsertId(long value);

  /** LAST_INSERT_ID(value): the statement's OK packet reports this value. */
  void overrideLastInsertId(long value);

  /** Whether the running statement called LAST_INSERT_ID with a value. */
  boolean lastInsertIdOverridden();

  /** ROW_COUNT() of the previous statement. */
  long rowCount();

  /** FOUND_ROWS() of the previous statement. */
  long foundRows();

  void foundRows(long rows);

  /** The locks of GET_LOCK, which all sessions share. */
  UserLocks userLocks();
}
