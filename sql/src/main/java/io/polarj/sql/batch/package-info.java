/**
 * Operators that work on batches of columns. {@link io.polarj.sql.batch.BatchNode} connects them
 * with the row operators, and explains why both give the same answers.
 */
package io.polarj.sql.batch;
