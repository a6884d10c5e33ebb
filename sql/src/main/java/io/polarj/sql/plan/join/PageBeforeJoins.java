package io.polarj.sql.plan.join;

import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.FirstRows;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Selects the page of ORDER BY and LIMIT before the left joins that neither the order nor a filter
 * reads. Such joins remove no row, so the page comes from that many first rows of their left side.
 * They can multiply rows, so the sort above them stays.
 */
@NullMarked
public final class PageBeforeJoins {
  private final Sort sort;

  private PageBeforeJoins(Sort sort) {
    this.sort = sort;
  }

  /** An equivalent sort, or null if it has no such joins. */
  public static @Nullable Sort of(Sort sort) {
    if (sort instanceof FirstRows || sort.fetch == null || sort.getSortExps().isEmpty()) {
      return null;
    }
    RelNode input = new PageBeforeJoins(sort).paged(sort.getInput(), sort.getSortExps(), List.of());
    return input == null || !keepsHintedOrder(sort.getInput())
        ? null
        : sort.copy(sort.getTraitSet(), input, sort.getCollation());
  }

  /** Null if the page cannot move below any join of the tree. */
  private @Nullable RelNode paged(RelNode rel, List<RexNode> keys, List<RexNode> conditions) {
    return switch (rel) {
      case Project project when conditions.isEmpty() -> {
        List<RexNode> below = RelOptUtil.pushPastProject(keys, project);
        yield over(rel, areMovable(below) ? paged(project.getInput(), below, conditions) : null);
      }
      case Filter filter when areMovable(List.of(filter.getCondition())) -> {
        List<RexNode> all = new ArrayList<>(Conditions.split(filter.getCondition()));
        all.addAll(conditions);
        yield paged(filter.getInput(), keys, all);
      }
      case Join join
          when join.getJoinType() == JoinRelType.LEFT
              && readLeft(join, keys)
              && readLeft(join, conditions) -> {
        RelNode left = paged(join.getLeft(), keys, conditions);
        yield join.copy(
            join.getTraitSet(),
            List.of(left != null ? left : page(join.getLeft(), keys, conditions), join.getRight()));
      }
      default -> null;
    };
  }

  private static @Nullable RelNode over(RelNode rel, @Nullable RelNode input) {
    return input == null ? null : rel.copy(rel.getTraitSet(), List.of(input));
  }

  private static boolean areMovable(List<RexNode> nodes) {
    return nodes.stream().allMatch(node -> References.of(node, Set.of()).movable());
  }

  private static boolean readLeft(Join join, List<RexNode> nodes) {
    return References.fields(nodes, Set.of()).length()
        <= join.getLeft().getRowType().getFieldCount();
  }

  private RelNode page(RelNode rel, List<RexNode> keys, List<RexNode> conditions) {
    List<RexNode> fields =
        List.copyOf(rel.getCluster().getRexBuilder().identityProjects(rel.getRowType()));
    List<RexNode> row = new ArrayList<>(fields);
    List<RelFieldCollation> order = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (!(keys.get(i) instanceof RexInputRef)) {
        row.add(keys.get(i));
      }
      int field = keys.get(i) instanceof RexInputRef column ? column.getIndex() : row.size() - 1;
      if (order.stream().noneMatch(key -> key.getFieldIndex() == field)) {
        order.add(sort.getCollation().getFieldCollations().get(i).withFieldIndex(field));
      }
    }
    RelNode keyed =
        LogicalProject.create(
            Conditions.filter(rel, conditions), List.of(), row, (List<String>) null, Set.of());
    RelNode first = new FirstRows(keyed, RelCollations.of(order), sort.offset, sort.fetch);
    return LogicalProject.create(first, List.of(), fields, rel.getRowType(), Set.of());
  }

  /** Whether no hint puts a table before one that is written earlier. */
  private static boolean keepsHintedOrder(RelNode rel) {
    Set<TableHints> later = new HashSet<>();
    for (PolarTable table : Subtree.tables(rel).toList().reversed()) {
      TableHints hints = table.modifiers().hints();
      if (!Collections.disjoint(hints.predecessors(), later)) {
        return false;
      }
      later.add(hints);
    }
    return true;
  }
}
