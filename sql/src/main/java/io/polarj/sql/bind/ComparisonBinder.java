package io.polarj.sql.bind;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlType;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** Binds comparisons, BETWEEN and IN lists. A row comparison becomes comparisons of scalars. */
final class ComparisonBinder {
  /** A scalar, or a row whose {@code scalar} is null. Rows can be nested. */
  private record Operand(RexNode scalar, List<Operand> columns) {
    static Operand of(RexNode scalar) {
      return new Operand(scalar, List.of());
    }

    static Operand row(List<Operand> columns) {
      return columns.size() == 1 ? columns.getFirst() : new Operand(null, columns);
    }
  }

  private final MySqlRexBuilder rex;
  private final RowScope scope;
  private final ExpressionBinder expressions;
  private final SubQueryBinder subQueries;

  ComparisonBinder(
      MySqlRexBuilder rex,
      RowScope scope,
      ExpressionBinder expressions,
      SubQueryBinder subQueries) {
    this.rex = rex;
    this.scope = scope;
    this.expressions = expressions;
    this.subQueries = subQueries;
  }

  RexNode comparison(SqlKind kind, SqlNode left, SqlNode right) {
    return compare(kind, operand(left), operand(right));
  }

  /** A WHEN of a simple CASE, which compares JSON as a number with a number, and else as text. */
  RexNode caseMatch(SqlNode left, SqlNode right) {
    Operand a = operand(left);
    Operand b = operand(right);
    return a.scalar == null || b.scalar == null
        ? compare(SqlKind.EQUALS, a, b)
        : compare(SqlKind.EQUALS, withoutJson(a.scalar, b.scalar), withoutJson(b.scalar, a.scalar));
  }

  private RexNode withoutJson(RexNode value, RexNode other) {
    ColumnType type = MySqlTypes.columnType(value.getType());
    if (type.kind() != TypeKind.JSON) {
      return value;
    }
    return rex.coerce(
        value,
        MySqlTypes.isNumeric(MySqlTypes.columnType(other.getType()))
            ? MySqlTypes.DOUBLE
            : MySqlTypes.string(MySqlTypes.length(type), Collation.UTF8MB4_BIN));
  }

  RexNode between(SqlCall call) {
    List<RexNode> operands = merged(expressions.bindAll(call.getOperandList()));
    RexNode value = collatedFirst(operands, "between");
    return rex.truth(
        SqlStdOperatorTable.AND,
        rex.truth(
            SqlStdOperatorTable.GREATER_THAN_OR_EQUAL,
            value,
            bound(value, operands.get(1), operands.get(2))),
        rex.truth(
            SqlStdOperatorTable.LESS_THAN_OR_EQUAL,
            value,
            bound(value, operands.get(2), operands.get(1))));
  }

  private RexNode bound(RexNode value, RexNode bound, RexNode otherBound) {
    ColumnType type = ComparisonType.ofBound(value, bound, otherBound);
    return type == null ? bound : rex.call(type, MySqlFunction.BETWEEN_BOUND, bound);
  }

  RexNode in(SqlNode written, List<SqlNode> list) {
    Operand value = operand(written);
    if (list.size() == 1) {
      return compare(SqlKind.EQUALS, value, operand(list.getFirst()));
    }
    if (value.scalar == null) {
      return rex.truth(
          SqlStdOperatorTable.OR,
          list.stream().map(item -> compare(SqlKind.EQUALS, value, operand(item))).toList());
    }
    List<RexNode> operands = new ArrayList<>(expressions.bindAll(list));
    operands.addFirst(value.scalar);
    operands.set(0, collatedFirst(operands, " IN "));
    return rex.truth(MySqlFunction.IN_LIST, merged(operands));
  }

  private Operand operand(SqlNode node) {
    if (node.getKind() == SqlKind.ROW) {
      return Operand.row(((SqlCall) node).getOperandList().stream().map(this::operand).toList());
    }
    return Operand.row(subQueries.columns(node).stream().map(Operand::of).toList());
  }

  private RexNode compare(SqlKind kind, Operand a, Operand b) {
    int width = a.columns.size();
    if (width != b.columns.size()) {
      throw SqlError.OPERAND_COLUMNS.with(Math.max(1, width));
    }
    if (a.scalar != null) {
      return compare(kind, a.scalar, b.scalar);
    }
    if (kind == SqlKind.EQUALS
        || kind == SqlKind.IS_NOT_DISTINCT_FROM
        || kind == SqlKind.NOT_EQUALS) {
      return rex.truth(
          kind == SqlKind.NOT_EQUALS ? SqlStdOperatorTable.OR : SqlStdOperatorTable.AND,
          IntStream.range(0, width)
              .mapToObj(i -> compare(kind, a.columns.get(i), b.columns.get(i)))
              .toList());
    }
    SqlKind strict =
        kind == SqlKind.LESS_THAN || kind == SqlKind.LESS_THAN_OR_EQUAL
            ? SqlKind.LESS_THAN
            : SqlKind.GREATER_THAN;
    RexNode rest = compare(kind, a.columns.getLast(), b.columns.getLast());
    for (int i = width - 2; i >= 0; i--) {
      RexNode tie =
          rex.truth(
              SqlStdOperatorTable.AND,
              compare(SqlKind.EQUALS, a.columns.get(i), b.columns.get(i)),
              rest);
      rest =
          rex.truth(
              SqlStdOperatorTable.OR, compare(strict, a.columns.get(i), b.columns.get(i)), tie);
    }
    return rest;
  }

  /** Returns the first operand in the collation that all operands share, if they are strings. */
  private RexNode collatedFirst(List<RexNode> operands, String operation) {
    List<ColumnType> types = types(operands);
    if (!types.stream()
        .allMatch(type -> MySqlTypes.isString(type) && type.kind() != TypeKind.JSON)) {
      return operands.getFirst();
    }
    Derivation common =
        new Derivation(Derivation.forComparison(types, operation), Coercibility.EXPLICIT);
    return common.collation() == types.getFirst().collation()
        ? operands.getFirst()
        : rex.coerce(operands.getFirst(), common.string(common.lengthOf(types.getFirst())));
  }

  private static List<ColumnType> types(List<RexNode> operands) {
    return operands.stream().map(node -> MySqlTypes.columnType(node.getType())).toList();
  }

  private RexNode compare(SqlKind kind, RexNode a, RexNode b) {
    List<ColumnType> types = types(List.of(a, b));
    if (types.stream().allMatch(type -> MySqlTypes.isText(type.kind()))) {
      // Reports conflicting collations under the name of this operator.
      Derivation.forComparison(types, kind == SqlKind.IS_NOT_DISTINCT_FROM ? "<=>" : kind.sql);
    }
    List<RexNode> operands = merged(List.of(a, b));
    return kind == SqlKind.IS_NOT_DISTINCT_FROM
        ? rex.makeCall(MySqlType.truth(false), SqlStdOperatorTable.IS_NOT_DISTINCT_FROM, operands)
        : rex.truth(RelOptUtil.op(kind, SqlStdOperatorTable.EQUALS), operands);
  }

  /**
   * The first operand is compared with each other one. They are marked only if that changes a
   * comparison, because the planner knows less about a marked field. See {@link MergedColumns}.
   */
  private List<RexNode> merged(List<RexNode> operands) {
    List<RexNode> marked = operands.stream().map(scope::asMerged).toList();
    RexNode first = operands.getFirst();
    boolean markedFirst = marked.getFirst() != first;
    for (int i = 1; i < operands.size(); i++) {
      RexNode other = operands.get(i);
      if ((markedFirst && !ComparisonType.hasSameRules(first, marked.getFirst(), other))
          || (marked.get(i) != other
              && !ComparisonType.hasSameRules(other, marked.get(i), marked.getFirst()))) {
        return marked;
      }
    }
    return operands;
  }
}
