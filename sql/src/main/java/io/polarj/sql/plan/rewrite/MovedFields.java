package io.polarj.sql.plan.rewrite;

import io.polarj.sql.plan.analysis.Conditions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/**
 * Remaps expressions over a joined row to a different row layout, including the fields that
 * subqueries read through the join's correlation variables. Single-use.
 */
public final class MovedFields extends RexShuttle {
  private final Set<Integer> variables;
  private final RelDataType row;
  private final RexBuilder rex;
  private final int offset;

  private MovedFields(Join join, RelDataType row, int offset) {
    this.variables =
        join.getVariablesSet().stream().map(id -> id.getId()).collect(Collectors.toSet());
    this.row = row;
    this.rex = join.getCluster().getRexBuilder();
    this.offset = offset;
  }

  /** The parts of the join's condition, for a row in which its fields begin at {@code offset}. */
  public static List<RexNode> shifted(Join join, RelDataType row, int offset) {
    if (offset == 0) {
      return Conditions.split(join.getCondition());
    }
    MovedFields moved = new MovedFields(join, row, offset);
    return Conditions.split(join.getCondition()).stream()
        .map(condition -> condition.accept(moved))
        .toList();
  }

  @Override
  public RexNode visitInputRef(RexInputRef ref) {
    return new RexInputRef(offset + ref.getIndex(), ref.getType());
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subQuery) {
    RexSubQuery moved = (RexSubQuery) super.visitSubQuery(subQuery);
    return variables.isEmpty() ? moved : moved.clone(inside(subQuery.rel));
  }

  private RelNode inside(RelNode query) {
    RexShuttle accesses =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable variable
                    && variables.contains(variable.id.getId())
                ? rex.makeFieldAccess(
                    rex.makeCorrel(row, variable.id), offset + access.getField().getIndex())
                : access;
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery nested) {
            return ((RexSubQuery) super.visitSubQuery(nested)).clone(inside(nested.rel));
          }
        };
    return query.accept(
        new RelHomogeneousShuttle() {
          @Override
          public RelNode visit(RelNode other) {
            return super.visit(other).accept(accesses);
          }
        });
  }
}
