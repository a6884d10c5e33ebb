/**
 * The part of a session that expressions, the binder, the operators and the planner may use. Start
 * with {@link io.polarj.sql.context.QueryContext}.
 */
package io.polarj.sql.context;
