package io.polarj.sql.plan.rewrite;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.OperandForms;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the fields of an expression by what computes them, without changing its meaning. The
 * rules of conversion depend on an operand's type and {@link OperandForm}, so a replacement is
 * marked with those of its field. The mark hides the replacement from indexes, and is omitted only
 * where it is known to have no effect.
 */
@NullMarked
final class Substitution {
  /** These compare strings by collation and numbers by value, whatever their declared sizes. */
  private static final Set<SqlKind> TESTS =
      Set.of(SqlKind.IS_NULL, SqlKind.IS_NOT_NULL, SqlKind.LIKE, SqlKind.IN);

  private final RexBuilder rex;
  private final IntFunction<RexNode> values;

  /** {@code values} gives the replacement of each field. */
  Substitution(RexBuilder rex, IntFunction<RexNode> values) {
    this.rex = rex;
    this.values = values;
  }

  /** From the result of a projection to its input. */
  static Substitution below(Project project) {
    return new Substitution(project.getCluster().getRexBuilder(), project.getProjects()::get);
  }

  /**
   * Whether the result would have several copies of an expression that itself reads several fields,
   * with more projections to come. Stacked views could then double a condition at each level.
   */
  static boolean multiplies(RexNode node, IntFunction<RexNode> values, RelNode input) {
    Set<Integer> seen = new HashSet<>();
    return reads(node).anyMatch(field -> !seen.add(field) && reads(values.apply(field)).count() > 1)
        && Subtree.contains(input, Substitution::computes);
  }

  private static boolean computes(RelNode rel) {
    return rel instanceof Project list
        && list.getProjects().stream().anyMatch(item -> reads(item).count() > 1);
  }

  /** The field of each reference, with repetitions. */
  static IntStream reads(RexNode node) {
    return switch (node) {
      case RexInputRef field -> IntStream.of(field.getIndex());
      case RexCall call -> call.getOperands().stream().flatMapToInt(Substitution::reads);
      default -> IntStream.empty();
    };
  }

  /** For a condition or a select item, whose own form nothing reads. */
  RexNode apply(RexNode node) {
    return node instanceof RexInputRef field
        ? values.apply(field.getIndex())
        : operand(node, null, List.of());
  }

  List<RexNode> apply(List<RexNode> nodes) {
    return nodes.stream().map(this::apply).toList();
  }

  /** The replacement of a field that is compared with {@code other}. */
  RexNode comparedWith(RexInputRef field, RexNode other) {
    return operand(field, null, List.of(other));
  }

  /** {@code partners} includes every constant with which the operand could be compared. */
  private RexNode operand(RexNode node, @Nullable RexCall parent, List<RexNode> partners) {
    if (node instanceof RexInputRef field) {
      RexNode value = values.apply(field.getIndex());
      return needsNoMark(field, value, parent, partners)
          ? value
          : OperandForm.COLUMN.mark(rex, field.getType(), value);
    }
    if (!(node instanceof RexCall call)) {
      return node;
    }
    if (OperandForm.isMarked(call)) {
      RexNode value = apply(call.getOperands().getFirst());
      return OperandForms.of(value).equals(OperandForms.of(call))
              && type(value).equals(type(call))
              && isExact(value)
          ? value
          : call.clone(call.getType(), List.of(value));
    }
    List<RexNode> constants =
        call.getOperands().stream().anyMatch(RexInputRef.class::isInstance)
            ? call.getOperands().stream()
                .filter(each -> OperandForms.source(each).isConstant())
                .toList()
            : List.of();
    List<RexNode> operands =
        call.getOperands().stream().map(each -> operand(each, call, constants)).toList();
    // Calcite requires that an AND has no AND operand, and an OR no OR.
    return call.clone(
        call.getType(),
        call.isA(SqlKind.AND) || call.isA(SqlKind.OR)
            ? List.copyOf(RexUtil.flatten(operands, call.getOperator()))
            : operands);
  }

  private static boolean needsNoMark(
      RexInputRef field, RexNode value, @Nullable RexCall parent, List<RexNode> partners) {
    if (!type(value).equals(type(field))) {
      return value instanceof RexInputRef
          && type(value).coercibility() == type(field).coercibility()
          && parent != null
          && onlyCompares(parent);
    }
    OperandForm form = OperandForms.of(value);
    return form.equals(OperandForm.COLUMN)
        || (form.source() == OperandForm.Source.EXPRESSION
            && form.text() == OperandForm.Text.PLAIN
            && isExact(value)
            && partners.stream().allMatch(each -> ComparisonType.hasSameRules(field, value, each)));
  }

  private static boolean onlyCompares(RexCall call) {
    return call.isA(SqlKind.BINARY_COMPARISON)
        || call.isA(TESTS)
        || call.getOperator() == MySqlFunction.IN_LIST
        || call.getOperator() == MySqlFunction.TRUTH;
  }

  /** A row rounds a FLOAT, and keeps a TIMESTAMP in UTC. */
  private static boolean isExact(RexNode value) {
    return !(value instanceof RexCall)
        || (type(value).kind() != TypeKind.FLOAT && type(value).kind() != TypeKind.TIMESTAMP);
  }

  private static ColumnType type(RexNode node) {
    return MySqlTypes.columnType(node.getType());
  }
}
