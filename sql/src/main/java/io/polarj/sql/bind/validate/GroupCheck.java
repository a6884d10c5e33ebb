package io.polarj.sql.bind.validate;

import io.polarj.sql.bind.validate.FromColumns.Column;
import io.polarj.sql.error.SqlError;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * ONLY_FULL_GROUP_BY: outside aggregates, a grouped query may reference only columns that are
 * functionally dependent on its group keys.
 */
final class GroupCheck {
  private final QueryScope scope;
  private final Dependencies dependencies;

  private GroupCheck(QueryScope scope, Dependencies dependencies) {
    this.scope = scope;
    this.dependencies = dependencies;
  }

  static void check(SqlSelect select, QueryScope scope, Dependencies dependencies) {
    GroupCheck check = new GroupCheck(scope, dependencies);
    check.clause(
        scope.selectList.items().stream().map(SelectList.Item::expression).toList(), "SELECT list");
    if (select.getOrderList() != null) {
      check.clause(select.getOrderList(), "ORDER BY clause");
    }
    if (select.getHaving() != null) {
      List<Column> columns = dependencies.undetermined(select.getHaving());
      if (!columns.isEmpty()) {
        throw SqlError.BAD_FIELD.with(columns.getFirst().name(), Clause.HAVING);
      }
    }
  }

  private void clause(List<SqlNode> expressions, String clause) {
    for (int i = 0; i < expressions.size(); i++) {
      List<Column> columns = dependencies.undetermined(expressions.get(i));
      if (!columns.isEmpty()) {
        throw notGrouped(columns.getFirst(), i + 1, clause);
      }
    }
  }

  private RuntimeException notGrouped(Column column, int number, String clause) {
    String name = String.join(".", column.identifier(SqlParserPos.ZERO).names);
    String rest = "; this is incompatible with sql_mode=only_full_group_by";
    if (scope.groups.isEmpty()) {
      return SqlError.MIX_OF_GROUP_FUNC_AND_FIELDS.with(
          "In aggregated query without GROUP BY, expression #"
              + number
              + " of "
              + clause
              + " contains nonaggregated column '"
              + name
              + "'"
              + rest);
    }
    return SqlError.WRONG_FIELD_WITH_GROUP.with(
        "Expression #"
            + number
            + " of "
            + clause
            + " is not in GROUP BY clause and contains nonaggregated column '"
            + name
            + "' which is not functionally dependent on columns in GROUP BY clause"
            + rest);
  }
}
