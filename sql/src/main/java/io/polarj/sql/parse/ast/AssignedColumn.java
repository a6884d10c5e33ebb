package io.polarj.sql.parse.ast;

import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The left side of an assignment in DML. Unlike other column names, it needs no SELECT privilege.
 */
public final class AssignedColumn extends SqlIdentifier {
  public AssignedColumn(SqlIdentifier name) {
    super(name.names, name.getParserPosition());
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new AssignedColumn(this);
  }
}
