package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.TreeKey;
import io.polarj.sql.plan.estimate.PlanContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.FilterJoinRule;
import org.apache.calcite.rel.rules.FilterSortTransposeRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;

/**
 * Rewrites a bound tree with Calcite's rules before planning. Conditions are pushed below
 * projections, aggregations and set operations and into joins, and projections that only select
 * fields are merged. A rule is suppressed where it would change MySQL's semantics or repeat an
 * expression that must be evaluated once. Calcite's simplifier is not used, because it treats
 * literals and NULLs differently from MySQL. Subqueries in expressions are rewritten when they are
 * planned. Stateless.
 */
public final class LogicalRewrites {
  private static final RelBuilderFactory BUILDERS =
      RelBuilder.proto(
          Contexts.of(
              RelBuilder.Config.DEFAULT
                  .withSimplify(false)
                  .withSimplifyLimit(false)
                  .withSimplifyValues(false)
                  .withBloat(-1)));

  private static final List<RelOptRule> RULES =
      List.of(
          new FilterBelowProject(),
          new FilterBelowWindow(),
          new FilterBelowGroups(),
          new BelowSort(),
          new FilterBelowMaterialized(),
          new FilterBelowSetOperation(),
          new IntoJoin(),
          new OutOfJoin(),
          new MergeProjects(),
          new ProjectAboveJoin(),
          CoreRules.PROJECT_REMOVE);

  private LogicalRewrites() {}

  /**
   * Returns an equivalent tree with the same row order and fields. The strategies for a subquery
   * build separate but equal trees. If those contain further subqueries, they share one result, so
   * that the memo finds its plans.
   */
  public static RelNode rewrite(RelNode rel, PlanContext context) {
    return Subtree.subQueries(rel).findAny().isEmpty()
        ? rewritten(rel, context)
        : context.memo().get(TreeKey.of(rel), RelNode.class, () -> rewritten(rel, context));
  }

  private static RelNode rewritten(RelNode rel, PlanContext context) {
    RelNode prepared = prepared(FunctionTiming.arrange(rel));
    return context.rewrites() && anyRuleMayApply(prepared)
        ? new RuleDriver(RULES, context::step).rewrite(prepared)
        : prepared;
  }

  /** Isolates the conditions that must not move in separate filters. */
  private static RelNode prepared(RelNode rel) {
    List<RelNode> inputs = new ArrayList<>(rel.getInputs().size());
    boolean same = true;
    for (RelNode input : rel.getInputs()) {
      RelNode changed = prepared(input);
      same &= changed == input;
      inputs.add(changed);
    }
    RelNode node = same ? rel : rel.copy(rel.getTraitSet(), inputs);
    return node instanceof Filter filter ? split(filter) : node;
  }

  private static RelNode split(Filter filter) {
    if (tables(filter.getInput()) && StoredCalls.in(filter.getCondition())) {
      return filter; // the written order decides for which rows a function runs
    }
    List<RexNode> free = new ArrayList<>();
    List<RexNode> bound = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      (References.of(condition, Set.of()).movable() || independent(condition, filter)
              ? free
              : bound)
          .add(condition);
    }
    if (free.isEmpty() || bound.isEmpty()) {
      return filter;
    }
    var builder = filter.getCluster().getRexBuilder();
    RelNode lower =
        LogicalFilter.create(filter.getInput(), RexUtil.composeConjunction(builder, free));
    return filter.copy(filter.getTraitSet(), lower, RexUtil.composeConjunction(builder, bound));
  }

  /** Whether the condition is deterministic and its subqueries refer only to enclosing queries. */
  private static boolean independent(RexNode condition, Filter filter) {
    Set<Integer> outer = new HashSet<>();
    condition.accept(
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            outer.addAll(References.freeVariables(subQuery.rel).keySet());
            return subQuery;
          }
        });
    filter.getVariablesSet().forEach(own -> outer.remove(own.getId()));
    return References.of(condition, outer).movable();
  }

  /** Whether any rule could apply. For most statements, none does. */
  private static boolean anyRuleMayApply(RelNode rel) {
    RelNode first = rel.getInputs().isEmpty() ? null : rel.getInput(0);
    boolean matches =
        switch (rel) {
          case Filter filter -> !tables(first);
          case Project project -> first instanceof Project;
          case Join join -> !tables(join);
          default -> false;
        };
    return matches || rel.getInputs().stream().anyMatch(LogicalRewrites::anyRuleMayApply);
  }

  /**
   * Whether the tree only filters and joins tables. {@code JoinGraph} distributes such conditions.
   */
  private static boolean tables(RelNode rel) {
    return switch (rel) {
      case TableScan scan -> true;
      case Filter filter -> tables(filter.getInput());
      case Join join -> tables(join.getLeft()) && tables(join.getRight());
      default -> false;
    };
  }

  static boolean moves(Filter filter) {
    return RelOptUtil.conjunctions(filter.getCondition()).stream()
        .allMatch(c -> independent(c, filter));
  }

  public static boolean plain(RexNode node) {
    References references = References.of(node, Set.of());
    return references.movable() && !references.hasSubQuery();
  }

  /** Only below a sort without LIMIT. */
  private static final class BelowSort extends FilterSortTransposeRule {
    BelowSort() {
      super(
          FilterSortTransposeRule.Config.DEFAULT
              .withRelBuilderFactory(BUILDERS)
              .as(FilterSortTransposeRule.Config.class));
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
      Sort sort = call.rel(1);
      return moves(call.rel(0)) && sort.fetch == null && sort.offset == null;
    }
  }

  /** Does not convert outer joins to inner joins: {@code JoinGraph} does that without casts. */
  private static final class IntoJoin extends FilterJoinRule.FilterIntoJoinRule {
    IntoJoin() {
      super(
          FilterIntoJoinRuleConfig.SMART_FALSE
              .withRelBuilderFactory(BUILDERS)
              .as(FilterIntoJoinRuleConfig.class));
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
      return moves(call.rel(0));
    }
  }

  /** Pushes down the conditions of an inner join that refer to only one side. */
  private static final class OutOfJoin extends FilterJoinRule.JoinConditionPushRule {
    OutOfJoin() {
      super(
          JoinConditionPushRuleConfig.DEFAULT
              .withRelBuilderFactory(BUILDERS)
              .as(JoinConditionPushRuleConfig.class));
    }

    @Override
    public boolean matches(RelOptRuleCall call) {
      Join join = call.rel(0);
      return join.getJoinType() == JoinRelType.INNER
          && join.getVariablesSet().isEmpty()
          && References.of(join.getCondition(), Set.of()).movable();
    }
  }
}
