package io.polarj.sql.bind;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.type.MySqlTypes;
import io.polarj.sql.validate.ColumnName;
import io.polarj.sql.validate.Expressions;
import io.polarj.sql.validate.PolarTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Binds MATCH ... AGAINST to the FULLTEXT index that has exactly the listed columns. */
record MatchBinder(BindSession bind, RowScope scope, ExpressionBinder expressions) {
  static boolean accepts(SqlCall call) {
    String name = Expressions.function(call);
    return MatchFunction.NATURAL.equals(name) || MatchFunction.BOOLEAN.equals(name);
  }

  RexNode match(SqlCall call) {
    List<SqlNode> columns = call.getOperandList().subList(1, call.operandCount());
    List<ResultColumn> origins = columns.stream().map(this::origin).toList();
    if (origins.stream()
            .map(origin -> List.of(origin.table(), origin.originalTable()))
            .distinct()
            .count()
        > 1) {
      throw SqlError.WRONG_ARGUMENTS.with("MATCH");
    }
    TableDef table = table(origins.getFirst());
    List<Integer> ordinals =
        origins.stream().map(origin -> table.column(origin.originalName())).toList();
    IndexDef index = index(table, ordinals);
    List<RexNode> operands = new ArrayList<>(List.of(searchText(call.operand(0))));
    for (IndexColumn part : index.columns()) {
      operands.add(expressions.bind(columns.get(ordinals.indexOf(part.column()))));
    }
    return bind.rex.makeCall(new MatchFunction(Expressions.function(call), table, index), operands);
  }

  private RexNode searchText(SqlNode written) {
    RexNode text = expressions.bind(written);
    if (!RelOptUtil.InputFinder.bits(text).isEmpty()) {
      throw SqlError.WRONG_ARGUMENTS.with("AGAINST");
    }
    return bind.rex.cast(text, MySqlTypes.string(Integer.MAX_VALUE, Collation.DEFAULT));
  }

  private ResultColumn origin(SqlNode column) {
    int field = column instanceof SqlIdentifier name ? scope.find(ColumnName.of(name)) : -1;
    if (field < 0) {
      throw SqlError.WRONG_ARGUMENTS.with("MATCH");
    }
    return scope.origin(field);
  }

  /** A column of a derived table or view names its base table, but not that table's schema. */
  private TableDef table(ResultColumn origin) {
    return bind.tables().stream()
        .map(PolarTable::def)
        .filter(table -> table.name().equals(origin.originalTable()))
        .max(Comparator.comparing(table -> table.schema().equals(origin.schema())))
        .orElseThrow(SqlError.FT_MATCHING_KEY_NOT_FOUND::with);
  }

  private static IndexDef index(TableDef table, List<Integer> ordinals) {
    return table.indexes().stream()
        .filter(index -> index.kind() == IndexKind.FULLTEXT && index.options().visible())
        .filter(index -> index.columns().size() == ordinals.size())
        .filter(
            index -> index.columns().stream().allMatch(part -> ordinals.contains(part.column())))
        .findFirst()
        .orElseThrow(SqlError.FT_MATCHING_KEY_NOT_FOUND::with);
  }
}
