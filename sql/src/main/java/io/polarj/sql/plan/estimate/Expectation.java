package io.polarj.sql.plan.estimate;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * What a statement that may be planned again is expected to cost, in rows of a table scan.
 *
 * @param work that of running the operators, on rows or on batches as planned
 * @param leastWork the same without what the planner may have added for locks
 * @param planningWork that of making the plan
 * @param mayDelayWrites whether the rows that the statement finds do not depend on its own writes
 * @param reusable whether the plan suits any execution with the same parameters and data
 * @param abandoned set once an execution has given the plan up for a better one
 */
@NullMarked
public record Expectation(
    double work,
    double leastWork,
    long planningWork,
    boolean mayDelayWrites,
    boolean reusable,
    AtomicBoolean abandoned) {
  Expectation(
      double work, double leastWork, long planningWork, boolean mayDelayWrites, boolean reusable) {
    this(work, leastWork, planningWork, mayDelayWrites, reusable, new AtomicBoolean());
  }
}
