package io.polarj.sql.parse.ast;

import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlInsert;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * An INSERT or REPLACE statement. The source is a query or a VALUES list, in which a DEFAULT call
 * denotes the column's default. An omitted column list means all columns.
 */
public final class MySqlInsert extends SqlInsert {
  private final Statement.InsertMode mode;
  private final SqlIdentifier rowAlias;
  private final SqlNodeList columnAliases;
  private final SqlNodeList duplicateTargets;
  private final SqlNodeList duplicateValues;

  public MySqlInsert(
      SqlParserPos pos,
      Statement.InsertMode mode,
      SqlIdentifier table,
      SqlNode source,
      SqlNodeList columns,
      SqlIdentifier rowAlias,
      SqlNodeList columnAliases,
      SqlNodeList duplicateTargets,
      SqlNodeList duplicateValues) {
    super(pos, SqlNodeList.EMPTY, table, source, columns);
    this.mode = mode;
    this.rowAlias = rowAlias;
    this.columnAliases = columnAliases;
    this.duplicateTargets = duplicateTargets;
    this.duplicateValues = duplicateValues;
  }

  public Statement.InsertMode mode() {
    return mode;
  }

  /** The name of the new row in ON DUPLICATE KEY UPDATE, or null. */
  public SqlIdentifier rowAlias() {
    return rowAlias;
  }

  /** The names that the row alias gives to the inserted columns, or null. */
  public SqlNodeList columnAliases() {
    return columnAliases;
  }

  /** The columns that ON DUPLICATE KEY UPDATE assigns; empty if the clause is absent. */
  public SqlNodeList duplicateTargets() {
    return duplicateTargets;
  }

  /** The values assigned to {@link #duplicateTargets}, in the same order. */
  public SqlNodeList duplicateValues() {
    return duplicateValues;
  }
}
