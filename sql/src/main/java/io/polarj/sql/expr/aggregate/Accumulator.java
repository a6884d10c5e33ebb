package io.polarj.sql.expr.aggregate;

import io.polarj.sql.expr.EvalContext;

/** The running state of one aggregate over one group. */
public interface Accumulator {
  /** Adds the argument values of a row. The caller may reuse the array. */
  void add(Object[] arguments, EvalContext context);

  /** The aggregate of the values added so far, as the Java class of the aggregate's type. */
  Object result(EvalContext context);

  /** Announces how many keys of GROUP BY define the group; ROLLUP omits the others. */
  default void begin(int groupedKeys) {}

  /**
   * Takes back a row that leaves a window frame. Returns false if the result must be recomputed.
   */
  default boolean remove(Object[] arguments, EvalContext context) {
    return false;
  }

  /**
   * Adds the state of an accumulator of the same call, whose rows follow those of this one. Needed
   * only for a {@linkplain Aggregation#mergeable mergeable} call.
   */
  default void merge(Accumulator later, EvalContext context) {
    throw new UnsupportedOperationException("the aggregate cannot be computed in parts");
  }

  /** Releases the memory and temporary files that hold the accumulator's rows. */
  default void release() {}
}
