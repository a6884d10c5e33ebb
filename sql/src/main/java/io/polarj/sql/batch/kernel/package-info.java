/** Expressions over batches. What has no kernel of its own is evaluated by the row expression. */
package io.polarj.sql.batch.kernel;
