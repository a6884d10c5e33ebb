package io.polarj.sql.expr;

/** The running state of one aggregate over one group. */
public interface Accumulator {
  /** Takes the argument values of a row. */
  void add(Object[] arguments, EvalContext context);

  /** The value over what was added, of the class of the aggregate's type. */
  Object result(EvalContext context);

  /** Announces how many keys of GROUP BY define the group; ROLLUP omits the others. */
  default void begin(int groupedKeys) {}

  /**
   * Takes back a row that leaves a window frame. Returns false if the result must be recomputed.
   */
  default boolean remove(Object[] arguments, EvalContext context) {
    return false;
  }
}
