/**
 * Operators that work on batches of columns. {@link io.polarj.sql.batch.BatchNode} returns their
 * output to a row operator, and {@link io.polarj.sql.batch.BatchedRows} reads the output of one.
 */
package io.polarj.sql.batch;
