package io.polarj.sql.plan.rewrite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelHintsPropagator;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies rules to a tree from the top down until none matches. A subtree in which none matched is
 * not visited again. Calcite's HepPlanner walks the whole tree after each change, which takes
 * quadratic time and cannot be interrupted. Single-use.
 */
@NullMarked
final class RuleDriver {
  private final List<RelOptRule> rules;
  private final Runnable step;
  private final Set<RelNode> finished = Collections.newSetFromMap(new IdentityHashMap<>());

  /** {@code step} runs for each node that is visited, and may throw. */
  RuleDriver(List<RelOptRule> rules, Runnable step) {
    this.rules = rules;
    this.step = step;
  }

  RelNode rewrite(RelNode tree) {
    RelNode rel = tree;
    while (!finished.contains(rel)) {
      step.run();
      RelNode changed = firstResult(rel);
      if (changed == null) {
        changed = withRewrittenInputs(rel);
      }
      if (changed == rel) {
        finished.add(rel);
      }
      rel = changed;
    }
    return rel;
  }

  private RelNode withRewrittenInputs(RelNode rel) {
    List<RelNode> inputs = new ArrayList<>(rel.getInputs().size());
    for (RelNode input : rel.getInputs()) {
      inputs.add(rewrite(input));
    }
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private @Nullable RelNode firstResult(RelNode rel) {
    List<RelNode> matched = new ArrayList<>();
    for (RelOptRule rule : rules) {
      matched.clear();
      if (matches(rule.getOperand(), rel, matched)) {
        Call call = new Call(rule.getOperand(), matched.toArray(RelNode[]::new));
        if (rule.matches(call)) {
          rule.onMatch(call);
        }
        if (call.result != null) {
          return call.result;
        }
      }
    }
    return null;
  }

  private static boolean matches(RelOptRuleOperand operand, RelNode rel, List<RelNode> matched) {
    List<RelOptRuleOperand> inputs = operand.getChildOperands();
    if (!operand.matches(rel) || inputs.size() > rel.getInputs().size()) {
      return false;
    }
    matched.add(rel);
    for (int i = 0; i < inputs.size(); i++) {
      if (!matches(inputs.get(i), rel.getInput(i), matched)) {
        return false;
      }
    }
    return true;
  }

  private static final class Call extends RelOptRuleCall {
    private @Nullable RelNode result;

    Call(RelOptRuleOperand operand, RelNode[] rels) {
      super(rels[0].getCluster().getPlanner(), operand, rels, Map.of());
    }

    @Override
    public void transformTo(RelNode rel, Map<RelNode, RelNode> equal, RelHintsPropagator hints) {
      result = rel;
    }
  }
}
