/** Columns of primitive values, and the hash tables that number their combinations. */
package io.polarj.sql.batch.vector;
