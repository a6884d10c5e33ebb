package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.function.Volatility;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the queries whose rows MySQL passes through a temporary table, which changes the types
 * that clients see. Only the query's text decides, and not a plan.
 */
@NullMarked
final class TemporaryTableUse {
  private TemporaryTableUse() {}

  /** Replaces the fields whose values the table would hold. Those are all but the constants. */
  static void report(
      SqlSelect select, FromResult from, boolean grouped, List<RexNode> items, List<Field> fields) {
    if (!hasWindow(select)
        && !groupsExpression(select, grouped)
        && !sortsDictionary(select, from)) {
      return;
    }
    for (int i = 0; i < fields.size(); i++) {
      if (Expressions.hasWindow(select.getSelectList().get(i))
          || !Volatility.isConstant(items.get(i))) {
        fields.set(i, fields.get(i).reportedAs(fields.get(i).origin().buffered()));
      }
    }
  }

  private static boolean hasWindow(SqlSelect select) {
    SqlNodeList order = select.getOrderList();
    return Expressions.hasWindow(select.getSelectList())
        || (order != null && Expressions.hasWindow(order));
  }

  /** For a column, MySQL may find the groups or duplicates in an index instead. */
  private static boolean groupsExpression(SqlSelect select, boolean grouped) {
    List<SqlNode> keys = new ArrayList<>(select.getGroup() == null ? List.of() : select.getGroup());
    if (select.isDistinct() && !grouped) {
      select.getSelectList().forEach(item -> keys.add(SqlUtil.stripAs(item)));
    }
    return keys.stream()
        .anyMatch(key ->
            key instanceof SqlCall
                && key.getKind() != SqlKind.ROLLUP
                && Expressions.readsColumn(key));
  }

  /** MySQL's dictionary views are joins. Drivers sort them to answer DatabaseMetaData. */
  private static boolean sortsDictionary(SqlSelect select, FromResult from) {
    return !Ordering.of(select).keys().isEmpty()
        && from.sources().stream()
            .map(Source::table)
            .anyMatch(table ->
                table != null && table.def().options().containsKey(PolarTable.DECLARED_LABELS));
  }
}
