package io.polarj.sql.bind.validate;

import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.NullMarked;

/**
 * Stands for the query of a view that the statement has expanded before. Views that each use their
 * predecessor twice would otherwise double the statement at each level.
 */
@NullMarked
public final class RepeatedView extends SqlSelect {
  private final SqlNode query;

  RepeatedView(SqlNode query, int columns) {
    super(
        SqlParserPos.ZERO,
        null,
        placeholders(columns),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
    this.query = query;
  }

  private static SqlNodeList placeholders(int columns) {
    SqlParserPos pos = SqlParserPos.ZERO;
    SqlNodeList items = new SqlNodeList(pos);
    for (int i = 0; i < columns; i++) {
      items.add(
          SqlStdOperatorTable.AS.createCall(
              pos, SqlLiteral.createNull(pos), new SqlIdentifier("$" + i, pos)));
    }
    return items;
  }

  /** The query itself, or the earlier expansion that it stands for. */
  public static SqlNode original(SqlNode query) {
    return query instanceof RepeatedView repeated ? repeated.query : query;
  }
}
