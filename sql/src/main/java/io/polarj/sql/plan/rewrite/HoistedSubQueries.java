package io.polarj.sql.plan.rewrite;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/**
 * Takes subqueries out of the SET list of an UPDATE, so that they can run for all rows before the
 * first change while the rest of the list runs row by row. Single use.
 */
public final class HoistedSubQueries {
  private final int firstField;
  private final Predicate<RexSubQuery> wanted;
  private final List<RexNode> subQueries = new ArrayList<>();

  /** The values of the subqueries take the fields of the row from {@code firstField} on. */
  public HoistedSubQueries(int firstField, Predicate<RexSubQuery> wanted) {
    this.firstField = firstField;
    this.wanted = wanted;
  }

  public List<RexNode> subQueries() {
    return subQueries;
  }

  /**
   * Replaces the wanted subqueries of a value, which may be null. A subquery stays if it runs only
   * under a condition, or reads one of the columns that the list has {@code assigned} before.
   */
  public RexNode replace(RexNode value, Set<Integer> assigned) {
    if (value instanceof RexSubQuery subQuery) {
      // A TIMESTAMP field of a row is in UTC, unlike the value of an expression.
      if (!wanted.test(subQuery)
          || MySqlTypes.columnType(subQuery.getType()).kind() == TypeKind.TIMESTAMP
          || References.of(subQuery, Set.of()).fields().asList().stream()
              .anyMatch(assigned::contains)) {
        return value;
      }
      subQueries.add(subQuery);
      return new RexInputRef(firstField + subQueries.size() - 1, subQuery.getType());
    }
    if (!(value instanceof RexCall call) || call.getOperands().isEmpty()) {
      return value;
    }
    boolean evaluatesAll =
        call.isA(SqlKind.BINARY_ARITHMETIC)
            || call.getOperator() instanceof ProgramOperator.FunctionCall;
    List<RexNode> operands = new ArrayList<>(call.getOperands());
    for (int i = 0; i < (evaluatesAll ? operands.size() : 1); i++) {
      operands.set(i, replace(operands.get(i), assigned));
    }
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }
}
