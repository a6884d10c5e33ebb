/** Comparison operators, and the rules that choose the type in which values are compared. */
package io.polarj.sql.expr.compare;
