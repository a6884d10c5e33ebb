package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.TableReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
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
  private final MySqlValidator validator;
  private final MySqlInsert insert;

  /** The WITH clauses of the query, innermost first. The assignments see their tables too. */
  private final List<SqlNodeList> commonTables = new ArrayList<>();

  /** The SELECT whose columns the assignments can read, or null. */
  private final SqlSelect select;

  InsertSource(MySqlInsert insert, TableDef target, int insertedColumns, MySqlValidator validator) {
    this.insert = insert;
    this.insertedColumns = insertedColumns;
    this.validator = validator;
    select = ungroupedSelect(insert.getSource());
    updateValues =
        insert.getSource().getKind() == SqlKind.VALUES
            ? insert.duplicateValues()
            : insert.duplicateValues().stream()
                .map(value -> value.accept(new Redirect(target)))
                .toList();
    query = extraColumns.isEmpty() ? insert.getSource() : extended(insert.getSource());
  }

  private SqlSelect ungroupedSelect(SqlNode node) {
    return switch (node) {
      case SqlOrderBy ordered -> ungroupedSelect(ordered.query);
      case SqlWith with -> {
        commonTables.addFirst(with.withList);
        yield ungroupedSelect(with.body);
      }
      case SqlSelect body when body.getGroup() == null -> body;
      case SqlCall table when table.getKind() == SqlKind.EXPLICIT_TABLE ->
          Expressions.selectAll(table);
      default -> null;
    };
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
    if (node instanceof SqlWith with) {
      return new SqlWith(POS, with.withList, extended(with.body));
    }
    SqlSelect copy = (SqlSelect) select.clone(POS);
    copy.setSelectList(
        new SqlNodeList(
            Stream.concat(copy.getSelectList().stream(), extraColumns.stream()).toList(), POS));
    return copy;
  }

  /** A column that is not selected would change which rows DISTINCT removes. */
  private SqlNode sourceColumn(SqlIdentifier id) {
    if (select == null
        || (select.isDistinct()
            && select.getSelectList().stream().noneMatch(item -> selects(item, id)))) {
      return id;
    }
    String column = "$" + width();
    extraColumns.add(SqlStdOperatorTable.AS.createCall(POS, id, new SqlIdentifier(column, POS)));
    return new SqlIdentifier(List.of(ALIAS, column), POS);
  }

  private boolean selects(SqlNode item, SqlIdentifier column) {
    if (!(SqlUtil.stripAs(item) instanceof SqlIdentifier id)) {
      return false;
    }
    ColumnName selected = ColumnName.of(id);
    ColumnName wanted = ColumnName.of(column);
    boolean sameTable =
        selected.table() == null
            || selected.table().equals(wanted.table())
            || !(select.getFrom() instanceof SqlJoin);
    return id.isStar()
        ? sameTable
        : selected.name().equalsIgnoreCase(wanted.name()) && (sameTable || wanted.table() == null);
  }

  /** Replaces the names that neither the subquery's tables nor the target table have. */
  private SqlNode subQuery(SqlNode written) {
    SqlNode subQuery = written;
    for (SqlNodeList tables : commonTables) {
      subQuery = new SqlWith(POS, tables, subQuery);
    }
    Set<SqlParserPos> free =
        validator.freeNames(subQuery, new TableReference((SqlIdentifier) insert.getTargetTable()));
    return subQuery.accept(
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier id) {
            return free.contains(id.getParserPosition()) ? sourceColumn(id) : id;
          }
        });
  }

  /** Replaces the names that the target table does not have. */
  private final class Redirect extends SqlShuttle {
    private final TableDef target;

    Redirect(TableDef target) {
      this.target = target;
    }

    @Override
    public SqlNode visit(SqlCall call) {
      if (Expressions.isQuery(call)) {
        return subQuery(call);
      }
      return call.getOperator().equals(MySqlOperators.INSERTED_VALUE) ? call : super.visit(call);
    }

    @Override
    public SqlNode visit(SqlIdentifier id) {
      ColumnName name = ColumnName.of(id);
      boolean inTarget =
          target.column(name.name()) >= 0
              && (name.table() == null || name.table().equals(target.name()))
              && (name.schema() == null || name.schema().equals(target.schema()));
      return inTarget || id.isStar() ? id : sourceColumn(id);
    }
  }
}
