package io.polarj.sql.bind;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.value.fulltext.SearchRequest;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Binds the functions that depend on an index. MATCH ... AGAINST needs the FULLTEXT index that has
 * exactly the listed columns, except in boolean mode on tables that are declared MyISAM.
 * VEC_DISTANCE takes the metric of a VECTOR index.
 */
record MatchBinder(BindSession bind, RowScope scope, ExpressionBinder expressions) {
  /** A column of a base table. */
  private record Origin(TableScan scan, int column) {
    PolarTable table() {
      return scan.getTable().unwrap(PolarTable.class);
    }

    /** The metrics of the column's VECTOR indexes. */
    Stream<VectorMetric> metrics() {
      return table().def().indexes().stream()
          .filter(index -> index.kind() == IndexKind.VECTOR)
          .filter(index -> index.columns().getFirst().column() == column)
          .map(index -> index.options().vector().metric());
    }

    boolean isMyisam() {
      return "MyISAM".equalsIgnoreCase(table().def().options().get("ENGINE"));
    }
  }

  static boolean accepts(SqlCall call) {
    String name = Expressions.function(call);
    return name != null && MatchFunction.MODES.contains(name);
  }

  RexNode match(SqlCall call) {
    List<SqlNode> columns = call.getOperandList().subList(1, call.operandCount());
    List<Origin> origins = columns.stream().map(this::origin).toList();
    boolean oneTable = origins.stream().map(Origin::scan).distinct().count() == 1;
    PolarTable searched = origins.getFirst().table();
    TableDef table = searched.def();
    int past = searched.asOf() == null ? SearchRequest.CURRENT : searched.asOf().ordinal();
    List<Integer> ordinals = origins.stream().map(Origin::column).toList();
    Optional<IndexDef> found = oneTable ? index(table, ordinals) : Optional.empty();
    if (found.isEmpty()
        && MatchFunction.BOOLEAN.equals(Expressions.function(call))
        && origins.stream().allMatch(Origin::isMyisam)) {
      return unindexed(call.operand(0), columns);
    }
    if (!oneTable) {
      throw SqlError.WRONG_ARGUMENTS.with("MATCH");
    }
    IndexDef index = found.orElseThrow(SqlError.FT_MATCHING_KEY_NOT_FOUND::with);
    List<RexNode> operands = new ArrayList<>(List.of(searchText(call.operand(0))));
    for (IndexColumn part : index.columns()) {
      operands.add(expressions.bind(columns.get(ordinals.indexOf(part.column()))));
    }
    return bind.rex.makeCall(
        new MatchFunction(Expressions.function(call), table, past, index), operands);
  }

  RexNode distance(SqlCall call) {
    List<VectorMetric> metrics =
        call.getOperandList().stream()
            .filter(SqlIdentifier.class::isInstance)
            .map(name -> scope.find(ColumnName.of((SqlIdentifier) name)))
            .filter(field -> field >= 0 && scope.source() != null)
            .flatMap(field -> trace(scope.source(), field).stream())
            .flatMap(Origin::metrics)
            .distinct()
            .toList();
    if (metrics.size() != 1) {
      throw (metrics.isEmpty() ? VectorError.METRIC_WITHOUT_INDEX : VectorError.SEVERAL_METRICS)
          .with();
    }
    List<RexNode> operands = new ArrayList<>(expressions.bindAll(call.getOperandList()));
    operands.add(bind.rex.constant(metrics.getFirst().name()));
    return bind.rex.makeCall(
        bind.validator.typeOf(call), FunctionLibrary.find(VectorFunctions.BY_NAME), operands);
  }

  private RexNode unindexed(SqlNode text, List<SqlNode> columns) {
    bind.searchesWithoutIndex = true;
    List<RexNode> operands = new ArrayList<>(List.of(searchText(text)));
    operands.addAll(expressions.bindAll(columns));
    return bind.rex.makeCall(
        MySqlTypes.of(MySqlTypes.DOUBLE, true),
        FunctionLibrary.find(MatchFunction.UNINDEXED),
        operands);
  }

  private RexNode searchText(SqlNode written) {
    RexNode text = expressions.bind(written);
    if (!RelOptUtil.InputFinder.bits(text).isEmpty()) {
      throw SqlError.WRONG_ARGUMENTS.with("AGAINST");
    }
    return bind.rex.cast(text, MySqlTypes.string(Integer.MAX_VALUE, Collation.DEFAULT));
  }

  private Origin origin(SqlNode column) {
    int field = column instanceof SqlIdentifier name ? scope.find(ColumnName.of(name)) : -1;
    if (field < 0) {
      throw SqlError.WRONG_ARGUMENTS.with("MATCH");
    }
    return trace(scope.source(), field).orElseThrow(SqlError.FT_MATCHING_KEY_NOT_FOUND::with);
  }

  /** Follows a field through joins, views and derived tables. */
  private static Optional<Origin> trace(RelNode rel, int field) {
    return switch (rel) {
      case TableScan scan -> Optional.of(new Origin(scan, field));
      case Project project when project.getProjects().get(field) instanceof RexInputRef input ->
          trace(project.getInput(), input.getIndex());
      case Filter _, Sort _ -> trace(rel.getInput(0), field);
      case BiRel join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield field < width ? trace(join.getLeft(), field) : trace(join.getRight(), field - width);
      }
      default -> Optional.empty();
    };
  }

  private static Optional<IndexDef> index(TableDef table, List<Integer> ordinals) {
    return table.indexes().stream()
        .filter(index -> index.kind() == IndexKind.FULLTEXT && index.options().visible())
        .filter(index -> index.columns().size() == ordinals.size())
        .filter(
            index -> index.columns().stream().allMatch(part -> ordinals.contains(part.column())))
        .findFirst();
  }
}
