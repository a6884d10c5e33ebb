package io.polarj.sql.exec;

import io.polarj.sql.ast.Statement;
import io.polarj.sql.result.ResultColumn;
import java.util.List;

/**
 * A prepared statement, of one session. It runs in the database that was the current one when it
 * was prepared. It holds its plan and plans anew by itself when the catalog or the session's
 * sql_mode has changed. One thread at a time.
 */
public interface PreparedPlan {
  /** The statement's text as it was given. */
  String sql();

  /** How many {@code ?} it has. */
  int parameterCount();

  /** The result's columns; empty for a statement that answers with OK. */
  List<ResultColumn> columns();

  Statement statement();

  /** The database in which the statement was prepared and runs, or null. */
  String schema();
}
