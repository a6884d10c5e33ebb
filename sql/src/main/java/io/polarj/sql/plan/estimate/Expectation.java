package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.PlanNode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * What a query that may be planned again is expected to cost, in rows of a table scan.
 *
 * @param work that of running the operators, on rows or on batches as planned
 * @param planningWork that of making the plan
 * @param abandoned set once an execution has given the plan up for a better one
 */
@NullMarked
public record Expectation(PlanNode root, double work, long planningWork, AtomicBoolean abandoned) {
  public Expectation(PlanNode root, double work, long planningWork) {
    this(root, work, planningWork, new AtomicBoolean());
  }
}
