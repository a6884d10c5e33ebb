package io.polarj.sql.session.monitor;

import org.jspecify.annotations.NullMarked;

/**
 * Where the time of statements went. CPU time and page reads include the workers of parallel scans,
 * so the parts can exceed the duration.
 *
 * @param queueNanos the wait under the concurrency limit of a statement rule
 */
@NullMarked
public record StatementTimes(
    long cpuNanos,
    long pageReadNanos,
    long rowLockNanos,
    long metadataLockNanos,
    long commitNanos,
    long queueNanos) {
  public static final StatementTimes NONE = new StatementTimes(0, 0, 0, 0, 0, 0);

  public StatementTimes plus(StatementTimes other) {
    return new StatementTimes(
        cpuNanos + other.cpuNanos,
        pageReadNanos + other.pageReadNanos,
        rowLockNanos + other.rowLockNanos,
        metadataLockNanos + other.metadataLockNanos,
        commitNanos + other.commitNanos,
        queueNanos + other.queueNanos);
  }
}
