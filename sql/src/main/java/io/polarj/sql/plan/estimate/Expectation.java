package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.PlanNode;
import org.jspecify.annotations.NullMarked;

/**
 * What a query that may be planned again is expected to cost, in rows of a table scan.
 *
 * @param work that of running the operators, on rows or on batches as planned
 * @param planningWork that of making the plan
 */
@NullMarked
public record Expectation(PlanNode root, double work, long planningWork) {}
