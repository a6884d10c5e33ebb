package io.polarj.sql.plan;

import io.polarj.sql.operator.PlanNode;

/** The plan of a relational expression, and whether it delivers the requested order. */
record Planned(PlanNode node, double rows, double cost, boolean ordered) {}
