/**
 * The disk's write-ahead log: a circular area of batches. A record is durable once its whole batch
 * is written and flushed. FORMAT.md gives the byte layouts.
 */
package io.polarj.storage.wal;
