package io.polarj.replication.primary;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether writers must wait for the replicas (R9). They must if all replicas lag, which
 * would otherwise lose their leases together. They then wait for the slowest. That lets the others
 * catch up, so the decision holds for a while. Confined to the announcer's loop.
 */
@NullMarked
final class WriterPace {
  private static final long HOLD_NANOS = 10_000_000_000L;

  /**
   * A replica lags from this part of the limit on. When the hold ends, the slowest replica has
   * about three times as much left, so one of similar speed survives until the next hold.
   */
  private static final int LAGGING_DIVISOR = 16;

  private final long maxLagBytes;
  private final Map<Long, Long> excludedUntilNanos = new HashMap<>();
  private boolean holding;
  private long heldUntilNanos;

  WriterPace(long maxLagBytes) {
    this.maxLagBytes = maxLagBytes;
  }

  /**
   * The lag at which a replica loses its lease. A straggler keeps hot pages from being flushed, so
   * it can stop the writers at the checkpoint's limit before it reaches its own.
   */
  long allowedLagBytes(boolean writersAwaitCheckpoint) {
    return writersAwaitCheckpoint && !holding ? maxLagBytes / 4 : maxLagBytes;
  }

  /** Keeps an evicted straggler out for a while, because it would hold the checkpoint again. */
  void exclude(long nodeId, long nowNanos) {
    excludedUntilNanos.put(nodeId, nowNanos + HOLD_NANOS);
  }

  boolean excludes(long nodeId, long nowNanos) {
    excludedUntilNanos.values().removeIf(until -> nowNanos - until >= 0);
    return excludedUntilNanos.containsKey(nodeId);
  }

  /** The LSN that writers must not leave too far behind, or {@code Long.MAX_VALUE}. */
  long pacedLsn(Collection<Session> sessions, long durableLsn, long nowNanos) {
    long slowest = Long.MAX_VALUE;
    long fastest = 0;
    for (Session session : sessions) {
      if (!session.refusedRenewal) {
        slowest = Math.min(slowest, session.flushLsn());
        fastest = Math.max(fastest, session.flushLsn());
      }
    }
    if (slowest != Long.MAX_VALUE && durableLsn - fastest >= maxLagBytes / LAGGING_DIVISOR) {
      holding = true;
      heldUntilNanos = nowNanos + HOLD_NANOS;
    }
    holding &= nowNanos - heldUntilNanos < 0;
    return holding ? slowest : Long.MAX_VALUE;
  }
}
