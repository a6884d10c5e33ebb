/**
 * Reads tables by column, and caches the decoded columns outside the heap. {@link
 * io.polarj.engine.column.WatchedRange} explains why a cached column stays correct under writes.
 */
package io.polarj.engine.column;
