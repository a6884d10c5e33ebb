package io.polarj.sql.plan.access;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.operator.FullTextScan;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.value.type.MySqlTypeFactory;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** A condition that a FULLTEXT index can answer: a MATCH alone, or compared with a constant. */
record MatchCondition(RexCall condition, RexCall match) implements IndexSearch {
  /** The share of a table that a search is assumed to find. */
  static final double SELECTIVITY = 0.01;

  /** Returns null unless the condition searches the table whose columns start at {@code offset}. */
  static MatchCondition of(RexNode node, TableDef table, int offset, Compilation compilation) {
    if (!(node instanceof RexCall condition)
        || !(condition.isA(SqlKind.BINARY_COMPARISON)
            || condition.getOperator().equals(MySqlFunction.TRUTH))) {
      return null;
    }
    for (RexNode operand : condition.getOperands()) {
      if (operand instanceof RexCall match && searches(match, table, offset)) {
        MatchCondition found = new MatchCondition(condition, match);
        List<RexNode> constants = List.of(found.text(), found.atZeroRelevance());
        return References.fields(constants, compilation.outer()).isEmpty() ? found : null;
      }
    }
    return null;
  }

  private static boolean searches(RexCall call, TableDef table, int offset) {
    if (!(call.getOperator() instanceof MatchFunction function)
        || !table.indexes().contains(function.index())) {
      return false;
    }
    List<IndexColumn> parts = function.index().columns();
    return IntStream.range(0, parts.size())
        .allMatch(i ->
            call.getOperands().get(i + 1) instanceof RexInputRef field
                && field.getIndex() == offset + parts.get(i).column());
  }

  MatchFunction function() {
    return (MatchFunction) match.getOperator();
  }

  /** Whether every row that the search finds satisfies the condition. */
  boolean exact() {
    return condition.getOperator().equals(MySqlFunction.TRUTH);
  }

  FullTextScan compile(Compilation compilation) {
    return new FullTextScan(
        function(), compilation.compile(text()), compilation.compile(atZeroRelevance()));
  }

  private RexNode text() {
    return match.getOperands().getFirst();
  }

  private RexNode atZeroRelevance() {
    RexNode zero = new RexBuilder(new MySqlTypeFactory()).makeApproxLiteral(BigDecimal.ZERO);
    return condition.clone(
        condition.getType(),
        condition.getOperands().stream()
            .map(operand -> operand.equals(match) ? zero : operand)
            .toList());
  }
}
