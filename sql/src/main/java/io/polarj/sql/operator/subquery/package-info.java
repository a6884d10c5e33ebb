/** Subqueries, common table expressions and table functions, with their buffered rows. */
package io.polarj.sql.operator.subquery;
