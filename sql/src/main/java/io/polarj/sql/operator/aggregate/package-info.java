/** The operators of GROUP BY and DISTINCT. */
package io.polarj.sql.operator.aggregate;
