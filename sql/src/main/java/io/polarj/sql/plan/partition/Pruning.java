package io.polarj.sql.plan.partition;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.PartitionPlan;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Chooses the leaves of a scan at each execution, because a cached plan serves all values.
 *
 * @param levels for the partitions, and then for the subpartitions if there are any
 * @param named the leaves of the PARTITION clause, or null
 */
public record Pruning(
    Partitioner partitioner,
    List<LevelPruning> levels,
    BitSet named,
    boolean ordered,
    BitSet explained)
    implements PartitionPlan {

  @Override
  public int[] leaves(Object[] outer, EvalContext context) {
    return leaves(levels, named, outer, context).stream().toArray();
  }

  public static BitSet leaves(
      List<LevelPruning> levels, BitSet named, Object[] outer, EvalContext context) {
    EvalContext quiet = new TrialContext(context);
    BitSet leaves = levels.getFirst().partitions(outer, quiet);
    if (levels.size() > 1) {
      BitSet partitions = leaves;
      BitSet subpartitions = levels.getLast().partitions(outer, quiet);
      leaves = new BitSet();
      for (int partition : partitions.stream().toArray()) {
        int first = partition * levels.getLast().count();
        subpartitions.stream().map(sub -> first + sub).forEach(leaves::set);
      }
    }
    if (named != null) {
      leaves.and(named);
    }
    return leaves;
  }

  @Override
  public int[] leavesOf(IndexDef unique, Object[] key, EvalContext context) {
    int[] leaves = partitioner.leavesOf(unique, key, context);
    return named == null ? leaves : Arrays.stream(leaves).filter(named::get).toArray();
  }
}
