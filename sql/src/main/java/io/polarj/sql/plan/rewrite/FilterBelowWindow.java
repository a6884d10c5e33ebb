package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/** Moves conditions on the keys of PARTITION BY below a window. */
@NullMarked
final class FilterBelowWindow extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  FilterBelowWindow() {
    super(operand(Filter.class, operand(WindowRel.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    WindowRel window = call.rel(1);
    if (!LogicalRewrites.moves(filter)) {
      return;
    }
    ImmutableBitSet keys =
        ImmutableBitSet.of(
            window.partition().stream().map(RelFieldCollation::getFieldIndex).toList());
    KeyConditions parts =
        KeyConditions.of(
            RelOptUtil.conjunctions(filter.getCondition()).stream()
                .map(condition -> onKeys(condition, window, keys))
                .toList(),
            _ -> true,
            window.getInput(),
            keys);
    if (!parts.below().isEmpty()) {
      RelNode rows = window.copy(window.getTraitSet(), List.of(parts.filtered(window.getInput())));
      call.transformTo(Conditions.filter(rows, parts.above()));
    }
  }

  /** Lets a condition read a computed key, which the select list computes a second time. */
  private static RexNode onKeys(RexNode condition, RelNode window, ImmutableBitSet keys) {
    RelNode rows = window;
    while (rows instanceof WindowRel || rows instanceof Filter) {
      rows = rows.getInput(0);
    }
    if (!(rows instanceof Project list)
        || References.direct(condition).length() > list.getProjects().size()
        || !LogicalRewrites.plain(condition)
        || StoredCalls.in(condition)) {
      return condition;
    }
    Substitution items = Substitution.below(list);
    RexNode replaced =
        condition.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall part) {
                for (int key : keys) {
                  if (key < list.getProjects().size()
                      && list.getProjects().get(key) instanceof RexCall item
                      && item.getOperator() == part.getOperator()
                      && item.equals(items.apply(part))) {
                    return new RexInputRef(key, part.getType());
                  }
                }
                return super.visitCall(part);
              }
            });
    return items.apply(replaced).equals(items.apply(condition)) ? replaced : condition;
  }
}
