package io.polarj.sql.parse.ast;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlDelete;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A DELETE statement. The target is the FROM clause, which may be a join. */
public final class MySqlDelete extends SqlDelete {
  private final boolean ignore;
  private final SqlNodeList targets;
  private final SqlNodeList orderBy;
  private final SqlNode limit;
  private final List<SqlNode> commonTables = new ArrayList<>(0);

  public MySqlDelete(
      SqlParserPos pos,
      boolean ignore,
      SqlNodeList targets,
      SqlNode table,
      SqlNode where,
      SqlNodeList orderBy,
      SqlNode limit) {
    super(pos, table, where, null, null);
    this.ignore = ignore;
    this.targets = targets;
    this.orderBy = orderBy == null ? SqlNodeList.EMPTY : orderBy;
    this.limit = limit;
  }

  public boolean ignore() {
    return ignore;
  }

  /** The names of the tables to delete from, or null for a single-table DELETE. */
  public SqlNodeList targets() {
    return targets;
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
