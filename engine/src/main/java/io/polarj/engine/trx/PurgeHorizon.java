package io.polarj.engine.trx;

import io.polarj.engine.api.PurgeStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides how far purge may go (R5). Snapshots on the primary always hold it back. Snapshots on
 * replicas and standbys hold it back indefinitely, or for a limited time after the commit that made
 * a row version obsolete. Thread-safe; the caller supplies the time.
 */
public final class PurgeHorizon {
  private static final int SAMPLES_PER_LIMIT = 100;

  /** Holds below this duration are ordinary statements and replication lag. */
  private static final long MIN_REPORTED_SECONDS = 1;

  private record Sample(long nanos, long lsn) {}

  private final List<Supplier<PurgeHold>> remoteHolds = new CopyOnWriteArrayList<>();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private volatile Supplier<Optional<Duration>> waitLimit = Optional::empty;
  private long expiredLsn;
  private PurgeHold holder = PurgeHold.NONE;
  private long heldSinceNanos;

  /** Adds a source of snapshots on other nodes. It is polled often and must not block. */
  public void addRemoteHold(Supplier<PurgeHold> hold) {
    remoteHolds.add(hold);
  }

  /** Sets how long purge waits for readers on other nodes. Empty means indefinitely. */
  public void waitLimit(Supplier<Optional<Duration>> limit) {
    waitLimit = limit;
  }

  /** Returns the horizon, given the primary's oldest snapshot and the LSN of a new snapshot. */
  synchronized long advance(PurgeHold local, long currentLsn, long nowNanos) {
    PurgeHold remote = oldestRemoteHold();
    waitLimit
        .get()
        .ifPresentOrElse(limit -> expire(limit.toNanos(), currentLsn, nowNanos), samples::clear);
    PurgeHold oldest = local.older(remote);
    PurgeHold blocking = oldest.snapshotLsn() < currentLsn ? oldest : PurgeHold.NONE;
    if (blocking.snapshotLsn() != holder.snapshotLsn()) {
      heldSinceNanos = nowNanos;
    }
    holder = blocking;
    return Math.min(local.snapshotLsn(), Math.max(remote.snapshotLsn(), expiredLsn));
  }

  /** The horizon if the primary had no snapshots. */
  synchronized long remote() {
    return Math.max(oldestRemoteHold().snapshotLsn(), expiredLsn);
  }

  private PurgeHold oldestRemoteHold() {
    return remoteHolds.stream().map(Supplier::get).reduce(PurgeHold.NONE, PurgeHold::older);
  }

  private void expire(long limitNanos, long currentLsn, long nowNanos) {
    if (samples.isEmpty() || nowNanos - samples.getLast().nanos >= limitNanos / SAMPLES_PER_LIMIT) {
      samples.add(new Sample(nowNanos, currentLsn));
    }
    while (!samples.isEmpty() && nowNanos - samples.getFirst().nanos >= limitNanos) {
      expiredLsn = samples.removeFirst().lsn;
    }
  }

  synchronized PurgeStatus status(long backlog, long nowNanos) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNanos - heldSinceNanos);
    return backlog == 0 || holder.equals(PurgeHold.NONE) || seconds < MIN_REPORTED_SECONDS
        ? new PurgeStatus(backlog, "", 0)
        : new PurgeStatus(backlog, holder.describe(), seconds);
  }
}
