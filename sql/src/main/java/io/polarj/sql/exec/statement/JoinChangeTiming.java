package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.BoundAssignment;
import io.polarj.sql.bind.BoundJoinChange;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.exec.statement.JoinChangePlan.Target;
import io.polarj.sql.exec.statement.JoinChangePlan.Timing;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ScanNode;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/**
 * MySQL changes the first table of a multi-table UPDATE or DELETE as it reads it. Only a stored
 * function can see that, so other statements read the whole join first.
 */
final class JoinChangeTiming {
  private JoinChangeTiming() {}

  /** Replaces the targets, which correspond to those of {@code change}, with timed ones. */
  static void apply(BoundJoinChange change, PlanNode source, List<Target> targets) {
    for (int i = 0; i < targets.size(); i++) {
      Target target = targets.get(i);
      Timing timing = timing(change, change.targets().get(i), target, source);
      targets.set(
          i, new Target(target.rows(), target.key(), target.change(), target.viewChecks(), timing));
    }
  }

  private static Timing timing(
      BoundJoinChange change, BoundJoinChange.Target bound, Target target, PlanNode source) {
    List<RexNode> values =
        target.change() == null
            ? List.of()
            : bound.assignments().stream().map(BoundAssignment::value).toList();
    if (bound.offset() != 0 || TableScans.of(bound.table(), change.source(), values) != 1) {
      return Timing.AFTER_JOIN;
    }
    // If the join read a changed row again, it could find other rows of the other targets.
    boolean keepsJoin = change.targets().size() == 1 || startsWith(source, target);
    if (StoredCalls.in(change.source()) && keepsJoin && !changesRowKey(target)) {
      return Timing.DURING_JOIN;
    }
    return StoredCalls.inAny(values) ? Timing.ROW_BY_ROW : Timing.AFTER_JOIN;
  }

  private static boolean startsWith(PlanNode node, Target target) {
    return node instanceof ScanNode scan
        ? scan.access().table() == target.rows().ordinal()
        : !node.inputs().isEmpty() && startsWith(node.inputs().getFirst(), target);
  }

  /** A BEFORE UPDATE trigger can assign any column. */
  private static boolean changesRowKey(Target target) {
    RowChange change = target.change();
    TableDef table = target.rows().table();
    if (Partitioning.of(table) != null && !table.hasPrimaryKey()) {
      return change != null; // A row gets a new row id in another partition.
    }
    List<Integer> key = Arrays.stream(table.rowKeyColumns()).boxed().toList();
    return change != null
        && (change.touches(key) || change.stamps(key) || change.hasBeforeTrigger());
  }
}
