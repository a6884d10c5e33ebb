/** Facts about relational expressions, and what an operator requires of its input. */
package io.polarj.sql.plan.analysis;
