package io.polarj.sql.exec;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/**
 * A prepared statement of one session. It runs in the database that was current when it was
 * prepared. It caches its plan, and replans when the catalog or the session's sql_mode changes. Not
 * thread-safe.
 */
public interface PreparedPlan {
  /** The original text of the statement. */
  String sql();

  /** The number of {@code ?} placeholders. */
  int parameterCount();

  /** The type that the place of a placeholder calls for. Text stands for any type. */
  ColumnType parameterType(int index);

  /**
   * The result columns; empty for a statement without a result set, and for some whose columns are
   * known only when they run.
   */
  List<ResultColumn> columns();

  Statement statement();

  /** The text with its options and clauses. */
  Outline outline();

  /** The database in which the statement was prepared and runs, or null. */
  String schema();
}
