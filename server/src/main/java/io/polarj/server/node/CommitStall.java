package io.polarj.server.node;

import java.util.concurrent.TimeUnit;

/**
 * Detects from periodic samples that commits hang. The log is written continuously, so redo that
 * stays undurable means that storage or a synchronous standby does not respond.
 */
final class CommitStall {
  static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private long awaitedLsn;
  private long sinceNanos;

  /** Whether redo from an earlier sample has been waiting for longer than the limit. */
  synchronized boolean sample(long newestLsn, long durableLsn, long nowNanos) {
    if (durableLsn >= awaitedLsn) {
      awaitedLsn = newestLsn;
      sinceNanos = nowNanos;
    }
    return nowNanos - sinceNanos > LIMIT_NANOS;
  }
}
