/** Compiles Calcite's row expressions to executable expressions. */
package io.polarj.sql.expr.compile;
