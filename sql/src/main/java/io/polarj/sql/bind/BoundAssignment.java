package io.polarj.sql.bind;

import org.apache.calcite.rex.RexNode;

/**
 * {@code column = value}, where a null {@code value} means DEFAULT. Assignments are evaluated from
 * left to right, and each sees the earlier ones.
 */
public record BoundAssignment(int column, RexNode value) {}
