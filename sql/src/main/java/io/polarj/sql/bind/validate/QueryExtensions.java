package io.polarj.sql.bind.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlInOperator;
import org.apache.calcite.util.Litmus;

/** Collects the constructs of one statement that PolarJ resolves and MySQL refuses. */
public final class QueryExtensions {
  private final List<String> used = new ArrayList<>();

  QueryExtensions() {}

  public List<String> used() {
    return List.copyOf(used);
  }

  /** Only the planner checks index hints, and a view's query is not planned when it is defined. */
  public void table(PolarTable referenced) {
    referenced
        .unknownHintedIndex()
        .ifPresent(name -> used.add("a hint for the missing index '" + name + "'"));
  }

  void columnInHaving(ColumnName name, SqlNode column, QueryScope scope) {
    if (Stream.concat(
            scope.groups.stream(),
            scope.selectList.items().stream().map(SelectList.Item::expression))
        .noneMatch(visible -> column.equalsDeep(visible, Litmus.IGNORE))) {
      used.add("the column '" + name + "' in HAVING, which is neither selected nor grouped");
    }
  }

  void aggregateAliasInSubQuery(ColumnName name) {
    used.add("the alias '" + name + "' of an aggregate in a subquery");
  }

  void call(SqlCall call) {
    if (call.getOperator() instanceof SqlInOperator
        && call.operand(1) instanceof SqlSelect select
        && select.getFetch() != null) {
      used.add("LIMIT in a subquery of IN, ANY or ALL");
    }
  }
}
