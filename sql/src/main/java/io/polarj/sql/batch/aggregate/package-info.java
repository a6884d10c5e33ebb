/** GROUP BY and aggregates over batches. */
package io.polarj.sql.batch.aggregate;
