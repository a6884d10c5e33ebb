package io.polarj.sql.parse.ast;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUpdate;
import org.apache.calcite.sql.parser.SqlParserPos;

/** An UPDATE statement. The target is a table or a join. */
public final class MySqlUpdate extends SqlUpdate {
  private final boolean ignore;
  private final SqlNodeList orderBy;
  private final SqlNode limit;
  private final List<SqlNode> commonTables = new ArrayList<>(0);

  public MySqlUpdate(
      SqlParserPos pos,
      boolean ignore,
      SqlNode table,
      SqlNodeList targets,
      SqlNodeList values,
      SqlNode where,
      SqlNodeList orderBy,
      SqlNode limit) {
    super(pos, table, targets, values, where, null, null);
    this.ignore = ignore;
    this.orderBy = orderBy == null ? SqlNodeList.EMPTY : orderBy;
    this.limit = limit;
  }

  public boolean ignore() {
    return ignore;
  }

  public SqlNodeList orderBy() {
    return orderBy;
  }

  /** Null without LIMIT. */
  public SqlNode limit() {
    return limit;
  }

  /** The items of a leading WITH clause. Only the parser modifies the list. */
  public List<SqlNode> commonTables() {
    return commonTables;
  }
}
