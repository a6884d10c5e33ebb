/** Hash joins over batches. */
package io.polarj.sql.batch.join;
