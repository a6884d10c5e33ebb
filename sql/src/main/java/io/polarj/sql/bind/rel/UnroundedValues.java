package io.polarj.sql.bind.rel;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/** Finds the decimals that can have more digits than their type shows, as a quotient does. */
@NullMarked
public final class UnroundedValues {
  private UnroundedValues() {}

  public static ImmutableBitSet fields(RelNode rel) {
    int[] decimals =
        IntStream.range(0, rel.getRowType().getFieldCount())
            .filter(field -> isDecimal(rel.getRowType().getFieldList().get(field).getType()))
            .toArray();
    return decimals.length == 0
        ? ImmutableBitSet.of()
        : ImmutableBitSet.of(IntStream.of(decimals).filter(test(rel)).toArray());
  }

  private static IntPredicate test(RelNode rel) {
    return switch (rel) {
      case TableScan _, SetOp _ -> _ -> false;
      case Filter _, Sort _, SharedRows _, Materialized _ -> fields(rel.getInput(0))::get;
      case ComputedTable table -> table.unrounded()::get;
      case Join _, LateralJoin _ -> {
        int width = rel.getInput(0).getRowType().getFieldCount();
        yield fields(rel.getInput(0)).union(fields(rel.getInput(1)).shift(width))::get;
      }
      case Project project -> {
        ImmutableBitSet input = fields(project.getInput());
        yield field -> include(project.getProjects().get(field), input);
      }
      case Aggregate groups -> {
        ImmutableBitSet input = fields(groups.getInput());
        yield field ->
            field >= groups.getGroupCount() || input.get(groups.getGroupSet().nth(field));
      }
      case WindowRel window -> {
        ImmutableBitSet input = fields(window.getInput());
        yield field -> field >= window.getInput().getRowType().getFieldCount() || input.get(field);
      }
      default -> _ -> true;
    };
  }

  /** Whether the expression is such a value, given the {@link #fields} of its row. */
  public static boolean include(RexNode node, ImmutableBitSet fields) {
    return isDecimal(node.getType())
        && switch (node) {
          case RexInputRef field -> fields.get(field.getIndex());
          case RexLiteral _, RexDynamicParam _ -> false;
          case RexSubQuery _ -> true;
          case RexCall call ->
              !call.isA(SqlKind.CAST)
                  && (call.isA(SqlKind.DIVIDE)
                      || call.getOperands().stream().anyMatch(each -> include(each, fields)));
          default -> true;
        };
  }

  private static boolean isDecimal(RelDataType type) {
    return MySqlTypes.columnType(type).kind() == TypeKind.DECIMAL;
  }
}
