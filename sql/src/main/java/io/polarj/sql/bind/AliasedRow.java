package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.TableNames;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The new row of {@code INSERT ... AS alias (column, ...)}, as ON DUPLICATE KEY UPDATE sees it.
 *
 * @param inserted the ordinals of the columns to which the aliases refer
 */
record AliasedRow(MySqlInsert insert, TableDef target, List<Integer> inserted) {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  AliasedRow {
    if (insert.columnAliases().size() != inserted.size()) {
      throw SqlError.VIEW_WRONG_LIST.with();
    }
  }

  /** For the validator: a derived table with the names and types of the row. */
  SqlNode table() {
    SqlNodeList items = new SqlNodeList(POS);
    inserted.forEach(
        column -> items.add(new SqlIdentifier(target.columns().get(column).name(), POS)));
    SqlNode from =
        new TableReference(new SqlIdentifier(List.of(target.schema(), target.name()), POS));
    SqlNode query =
        new SqlSelect(POS, null, items, from, null, null, null, null, null, null, null, null, null);
    List<SqlNode> operands = new ArrayList<>(List.of(query, insert.rowAlias()));
    operands.addAll(insert.columnAliases());
    return SqlStdOperatorTable.AS.createCall(POS, operands);
  }

  /** The table's {@code fields} at {@code offset}, of which only the inserted ones have a name. */
  Source source(List<Field> fields, int offset) {
    List<String> aliases = TableNames.simple(insert.columnAliases().getList());
    return new Source(
        "",
        insert.rowAlias().getSimple(),
        offset,
        IntStream.range(0, fields.size())
            .mapToObj(i ->
                Field.computed(
                    inserted.contains(i) ? aliases.get(inserted.indexOf(i)) : "$" + i,
                    fields.get(i).type()))
            .toList());
  }
}
