/** Plans parts of a query as batch operators, where these cost less than row operators. */
package io.polarj.sql.plan.batch;
