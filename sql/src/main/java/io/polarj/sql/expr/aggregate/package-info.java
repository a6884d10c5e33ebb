/** Aggregate functions and their accumulators. */
package io.polarj.sql.expr.aggregate;
