/** The order of joins, and the algorithm of each. */
package io.polarj.sql.plan.join;
