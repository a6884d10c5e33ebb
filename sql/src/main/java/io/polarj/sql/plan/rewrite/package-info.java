/** Transformations of relational expressions that need no statistics. */
package io.polarj.sql.plan.rewrite;
