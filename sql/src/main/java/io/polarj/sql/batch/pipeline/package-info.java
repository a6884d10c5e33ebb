/** How batches flow from a source through operators, on several threads and in a fixed order. */
package io.polarj.sql.batch.pipeline;
