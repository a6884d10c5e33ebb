package io.polarj.sql.bind.validate;

import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;

/** A common table expression that the statement refers to more than once. */
public final class ReusedWithItem extends SqlWithItem {
  private final int references;

  ReusedWithItem(SqlWithItem item, int references) {
    super(SqlParserPos.ZERO, item.name, item.columnList, item.query, item.recursive);
    this.references = references;
  }

  public int references() {
    return references;
  }
}
