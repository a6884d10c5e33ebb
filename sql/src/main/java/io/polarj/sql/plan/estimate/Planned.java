package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.PlanNode;

/** The plan of a relational expression, and whether it delivers the requested order. */
public record Planned(PlanNode node, double rows, double cost, boolean ordered) {}
