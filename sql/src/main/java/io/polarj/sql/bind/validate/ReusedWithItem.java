package io.polarj.sql.bind.validate;

import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A common table expression that the statement refers to more than once. */
public final class ReusedWithItem extends SqlWithItem {
  ReusedWithItem(SqlWithItem item) {
    super(SqlParserPos.ZERO, item.name, item.columnList, item.query, item.recursive);
  }
}
