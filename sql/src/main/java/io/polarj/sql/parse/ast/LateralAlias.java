package io.polarj.sql.parse.ast;

import io.polarj.sql.value.json.JsonTable;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The alias of a derived table that may refer to the tables before it. JSON_TABLE is such a table,
 * whose query selects the document.
 */
public final class LateralAlias extends SqlIdentifier {
  private final JsonTable jsonTable;

  public LateralAlias(String name, JsonTable jsonTable) {
    super(name, SqlParserPos.ZERO);
    this.jsonTable = jsonTable;
  }

  /** The definition that turns the document into rows, or null for LATERAL. */
  public JsonTable jsonTable() {
    return jsonTable;
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new LateralAlias(getSimple(), jsonTable);
  }
}
