package io.polarj.sql.plan.join;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** The two sides of {@code =} or {@code <=>}, as a key of a hash table. */
public record EqualityKey(
    RexNode left, RexNode right, ComparisonType comparison, boolean nullSafe) {
  /** Stands for NULL in a key of {@code <=>}. It equals no value. */
  private static final HashKey NULL = new HashKey(Execution.NO_ROW);

  /** Returns null unless the condition is a hashable equality with one operand of each side. */
  public static EqualityKey of(
      RexNode condition, Predicate<RexNode> isLeft, Predicate<RexNode> isRight) {
    boolean nullSafe = condition.isA(SqlKind.IS_NOT_DISTINCT_FROM);
    if (!nullSafe && !condition.isA(SqlKind.EQUALS)) {
      return null;
    }
    List<RexNode> operands = ((RexCall) condition).getOperands();
    for (List<RexNode> pair : List.of(operands, operands.reversed())) {
      if (isLeft.test(pair.get(0)) && isRight.test(pair.get(1))) {
        ComparisonType comparison = ComparisonType.of(pair.get(0), pair.get(1));
        return comparison.hashable()
            ? new EqualityKey(pair.get(0), pair.get(1), comparison, nullSafe)
            : null;
      }
    }
    return null;
  }

  public EqualityKey withSides(RexNode newLeft, RexNode newRight) {
    return new EqualityKey(newLeft, newRight, comparison, nullSafe);
  }

  public Expr compileLeft(Compilation compilation) {
    return key(compilation.comparand(left, comparison.left()));
  }

  public Expr compileRight(Compilation compilation) {
    return key(compilation.comparand(right, comparison.right()));
  }

  private Expr key(Expr value) {
    return nullSafe
        ? (row, context) -> Objects.requireNonNullElse(value.eval(row, context), NULL)
        : value;
  }

  /**
   * Whether GROUP BY equates the same values of the right side as this comparison. Otherwise a left
   * value could match two groups, or only a value that its group does not show.
   */
  public boolean groupsAsItCompares() {
    ColumnType type = MySqlTypes.columnType(right.getType());
    ComparisonType.Domain domain = comparison.domain();
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> domain == ComparisonType.Domain.EXACT;
      case DATE, DATETIME -> domain == ComparisonType.Domain.DATETIME;
      case CHAR, VARCHAR, BINARY, VARBINARY ->
          domain == ComparisonType.Domain.STRING && comparison.collation() == type.collation();
      default -> false;
    };
  }

  public ValueOrder order() {
    return ValueOrder.of(comparison);
  }
}
