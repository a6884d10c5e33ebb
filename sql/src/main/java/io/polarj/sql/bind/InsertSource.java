package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.MySqlInsert;
import io.polarj.sql.ast.MySqlOperators;
import io.polarj.sql.validate.ColumnName;
import io.polarj.sql.validate.Expressions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * The query of INSERT ... SELECT, extended by those columns of its tables that ON DUPLICATE KEY
 * UPDATE reads. The assignments see the query's row as a derived table whose columns are numbered.
 */
final class InsertSource {
  private static final String ALIAS = "$source";
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final int insertedColumns;
  private final List<SqlNode> extraColumns = new ArrayList<>();
  private final List<SqlNode> updateValues;
  private final SqlNode query;

  InsertSource(MySqlInsert insert, TableDef target, int insertedColumns) {
    this.insertedColumns = insertedColumns;
    SqlNode written = insert.getSource();
    SqlNode body = written instanceof SqlOrderBy ordered ? ordered.query : written;
    if (body instanceof SqlSelect select && select.getGroup() == null && !select.isDistinct()) {
      updateValues =
          insert.duplicateValues().stream()
              .map(value -> value.accept(new Redirect(target)))
              .toList();
      query = extraColumns.isEmpty() ? written : extended(written);
    } else {
      updateValues = insert.duplicateValues();
      query = written;
    }
  }

  SqlNode query() {
    return query;
  }

  List<SqlNode> updateValues() {
    return updateValues;
  }

  int width() {
    return insertedColumns + extraColumns.size();
  }

  boolean hasExtraColumns() {
    return !extraColumns.isEmpty();
  }

  /** The derived table, for the validator. */
  SqlNode table() {
    List<SqlNode> operands = new ArrayList<>(List.of(query, new SqlIdentifier(ALIAS, POS)));
    IntStream.range(0, width()).forEach(i -> operands.add(new SqlIdentifier("$" + i, POS)));
    return SqlStdOperatorTable.AS.createCall(POS, operands);
  }

  /**
   * The extra columns of the bound query, placed at {@code offset} of the row that the assignments
   * see.
   */
  Source extraFields(RelNode bound, int offset) {
    return new Source(
        "",
        ALIAS,
        offset,
        IntStream.range(insertedColumns, width())
            .mapToObj(
                i -> Field.computed("$" + i, bound.getRowType().getFieldList().get(i).getType()))
            .toList());
  }

  private SqlNode extended(SqlNode node) {
    if (node instanceof SqlOrderBy ordered) {
      return new SqlOrderBy(
          POS, extended(ordered.query), ordered.orderList, ordered.offset, ordered.fetch);
    }
    SqlSelect copy = (SqlSelect) node.clone(POS);
    copy.setSelectList(
        new SqlNodeList(
            Stream.concat(copy.getSelectList().stream(), extraColumns.stream()).toList(), POS));
    return copy;
  }

  /** Replaces the names that the target table does not have. */
  private final class Redirect extends SqlShuttle {
    private final TableDef target;

    Redirect(TableDef target) {
      this.target = target;
    }

    @Override
    public SqlNode visit(SqlCall call) {
      return Expressions.isQuery(call) || call.getOperator().equals(MySqlOperators.INSERTED_VALUE)
          ? call
          : super.visit(call);
    }

    @Override
    public SqlNode visit(SqlIdentifier id) {
      ColumnName name = ColumnName.of(id);
      boolean inTarget =
          target.column(name.name()) >= 0
              && (name.table() == null || name.table().equals(target.name()))
              && (name.schema() == null || name.schema().equals(target.schema()));
      if (inTarget || id.isStar()) {
        return id;
      }
      String column = "$" + width();
      extraColumns.add(SqlStdOperatorTable.AS.createCall(POS, id, new SqlIdentifier(column, POS)));
      return new SqlIdentifier(List.of(ALIAS, column), POS);
    }
  }
}
