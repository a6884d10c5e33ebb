/** The ways to read one table, and the choice among them. */
package io.polarj.sql.plan.access;
