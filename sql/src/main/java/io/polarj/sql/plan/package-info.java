/**
 * The planner, which turns a bound statement's relational expression into physical operators.
 * Calcite's rules first push conditions down. The planner then chooses the cheapest access path for
 * each table and the cheapest order for inner joins, and prefers an index to a sort when a row
 * order is required.
 *
 * <p>A joined row keeps the layout of its relational expression regardless of the join order. Each
 * table fills its own positions in one wide row, so no expression is renumbered.
 */
package io.polarj.sql.plan;
