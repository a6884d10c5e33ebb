package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.PlanNode;

/**
 * The plan of a subquery in an expression, for EXPLAIN and {@link QueryCost}. The cost of a missing
 * strategy is infinite.
 *
 * @param perRow the operators that run for each outer row, or null
 * @param materialized the operators that run once, or null. With both, the execution chooses.
 */
public record SubQueryPlan(
    PlanNode perRow, PlanNode materialized, double perRowCost, double materializedCost) {}
