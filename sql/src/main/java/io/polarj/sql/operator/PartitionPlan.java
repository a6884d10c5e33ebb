package io.polarj.sql.operator;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.expr.EvalContext;
import java.util.BitSet;

/**
 * How an execution finds the leaves of a partitioned table to read. Its expressions see what those
 * of a {@link KeyPlan} see. Immutable.
 */
public interface PartitionPlan {
  /** The ascending positions of leaves that hold all matching rows. */
  int[] leaves(Object[] outer, EvalContext context);

  /** Like {@link #leaves}, for one whole key of a unique index. */
  int[] leavesOf(IndexDef unique, Object[] key, EvalContext context);

  /** For EXPLAIN: the leaves for the values that the plan was made for, and for any outer row. */
  BitSet explained();

  /** Whether the plan relies on the order of the index. */
  boolean ordered();
}
