package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.PlanNode;

/**
 * The plan of a subquery in an expression, for EXPLAIN.
 *
 * @param perRow the operators that run for each outer row, or null
 * @param materialized the operators that run once, or null. With both, the execution chooses.
 */
public record SubQueryPlan(PlanNode perRow, PlanNode materialized) {}
