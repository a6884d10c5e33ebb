package io.polarj.sql.plan.rewrite;

import io.polarj.sql.plan.analysis.FirstRows;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.analysis.UniqueKeys;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/** Evaluates a select list after ORDER BY and LIMIT, and so only for the rows that they keep. */
public final class LateSelectList {
  private LateSelectList() {}

  /** Returns null unless that can save work, and has no other effect. */
  public static Project ifCheaper(Sort sort) {
    if (sort instanceof FirstRows
        || !(withoutRedundantDistinct(sort.getInput()) instanceof Project list)) {
      return null;
    }
    List<Integer> keys = sort.getCollation().getKeys();
    boolean discardsRows = sort.offset != null || (sort.fetch != null && !keys.isEmpty());
    boolean defersCalls = discardsRows && (keys.isEmpty() || !computesFromLargeValues(list));
    // A subquery is worth deferring even for a LIMIT further up, of which this sort knows nothing.
    Predicate<RexNode> costly =
        item -> defersCalls ? item instanceof RexCall : References.of(item, Set.of()).hasSubQuery();
    return canDefer(list, keys, costly) && Subtree.hasNoEffects(list) ? above(sort, list) : null;
  }

  /** Sorting such values could take far more space than sorting the results. */
  private static boolean computesFromLargeValues(Project list) {
    List<RexNode> calls = list.getProjects().stream().filter(RexCall.class::isInstance).toList();
    return RelOptUtil.InputFinder.bits(calls, null).asList().stream()
            .map(list.getInput().getRowType().getFieldList()::get)
            .anyMatch(LateSelectList::isLarge)
        || (list.getInput() instanceof Project inner && computesFromLargeValues(inner));
  }

  private static boolean isLarge(RelDataTypeField field) {
    return switch (MySqlTypes.columnType(field.getType()).kind()) {
      case TEXT, MEDIUMTEXT, LONGTEXT, BLOB, MEDIUMBLOB, LONGBLOB, JSON -> true;
      default -> false;
    };
  }

  private static RelNode withoutRedundantDistinct(RelNode rel) {
    return rel instanceof Aggregate distinct
            && Aggregate.isSimple(distinct)
            && distinct.getAggCallList().isEmpty()
            && distinct.getGroupCount() == distinct.getInput().getRowType().getFieldCount()
            && UniqueKeys.areUnique(distinct.getInput(), distinct.getGroupSet())
        ? distinct.getInput()
        : rel;
  }

  /** Also searches the lists of views and derived tables, below which the sort can move next. */
  private static boolean canDefer(Project list, List<Integer> keys, Predicate<RexNode> costly) {
    List<Integer> inputKeys = new ArrayList<>();
    boolean computesKey = false;
    for (int field = 0; field < list.getProjects().size(); field++) {
      RexNode item = list.getProjects().get(field);
      if (!keys.contains(field)) {
        if (costly.test(item)) {
          return true;
        }
      } else if (item instanceof RexInputRef column) {
        inputKeys.add(column.getIndex());
      } else {
        computesKey = true;
      }
    }
    return !computesKey
        && list.getInput() instanceof Project inner
        && canDefer(inner, inputKeys, costly);
  }

  /** Sorts and limits the input rows of the list, with the computed sort keys appended. */
  static Project above(Sort sort, Project list) {
    RexBuilder rex = sort.getCluster().getRexBuilder();
    List<RexNode> row = new ArrayList<>(rex.identityProjects(list.getInput().getRowType()));
    List<RexNode> items = new ArrayList<>(list.getProjects());
    Map<Integer, RelFieldCollation> moved = new LinkedHashMap<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      RexNode value = list.getProjects().get(key.getFieldIndex());
      if (value instanceof RexInputRef column) {
        moved.putIfAbsent(column.getIndex(), key.withFieldIndex(column.getIndex()));
      } else {
        moved.put(row.size(), key.withFieldIndex(row.size()));
        items.set(key.getFieldIndex(), new RexInputRef(row.size(), value.getType()));
        row.add(value);
      }
    }
    RelNode keyed =
        row.size() == list.getInput().getRowType().getFieldCount()
            ? list.getInput()
            : LogicalProject.create(
                list.getInput(), List.of(), row, (List<String>) null, list.getVariablesSet());
    RelNode sorted =
        LogicalSort.create(
            keyed, RelCollations.of(List.copyOf(moved.values())), sort.offset, sort.fetch);
    return list.copy(list.getTraitSet(), sorted, items, list.getRowType());
  }
}
