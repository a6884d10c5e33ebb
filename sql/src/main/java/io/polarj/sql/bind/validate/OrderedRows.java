package io.polarj.sql.bind.validate;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;

/** ORDER BY and LIMIT applied to the result of a set operation or of a parenthesized query. */
public final class OrderedRows extends SqlSelect {
  /** The table name under which ORDER BY sees the result's columns. */
  public static final String ALIAS = "$rows";

  OrderedRows(SqlParserPos pos, SqlNode query, SqlNodeList order, SqlNode offset, SqlNode fetch) {
    super(
        pos,
        null,
        SqlNodeList.of(SqlIdentifier.star(pos)),
        query,
        null,
        null,
        null,
        null,
        order,
        offset,
        fetch,
        null);
  }

  /** The query whose rows are ordered. */
  public SqlNode query() {
    SqlNode from = getFrom();
    return Expressions.isQuery(from) ? from : ((SqlCall) from).operand(0);
  }
}
