package io.polarj.pfs.volume;

import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Quarantines freed blocks, which a read-only mount may still read until it learns of the change.
 * The writer does not coordinate with readers; only time separates them.
 *
 * <p>INV-PFS-4: a freed block is untouched for {@link #QUARANTINE_NANOS} after the transaction that
 * freed it is durable. A read-only mount accepts a read only if it ended within {@link
 * #TRUST_NANOS} of the start of the mount's last journal poll, or if a poll that began after the
 * read finds the same blocks. Each side measures a duration on its own monotonic clock, so only the
 * clock rates must agree, within a quarter.
 *
 * <p>Thread-safe.
 */
final class BlockQuarantine {
  static final long QUARANTINE_NANOS = 2_000_000_000L;
  static final long TRUST_NANOS = QUARANTINE_NANOS / 4 * 3;

  /** The runs released per loop task, so that other tasks are not starved. */
  private static final int MAX_RUNS_PER_TASK = 1000;

  private record Entry(Run run, long untilNanos) {}

  private final EventLoop loop;
  private final long quarantineNanos;
  private final Consumer<Run> onExpired;
  private final ArrayDeque<Entry> queue = new ArrayDeque<>();
  private boolean running;
  private Timer timer;

  /** {@code onExpired} receives each run when its quarantine ends, and must not block. */
  BlockQuarantine(EventLoop loop, long quarantineNanos, Consumer<Run> onExpired) {
    this.loop = loop;
    this.quarantineNanos = quarantineNanos;
    this.onExpired = onExpired;
  }

  void add(List<Run> freed) {
    synchronized (this) {
      long until = loop.clock().nanoTime() + quarantineNanos;
      freed.forEach(run -> queue.add(new Entry(run, until)));
    }
    releaseExpired();
  }

  /** Starts to release runs. Called once the volume is mounted. */
  void start() {
    synchronized (this) {
      running = true;
    }
    releaseExpired();
  }

  /** Stops at unmount. The next mount handles the blocks that are still quarantined. */
  synchronized void stop() {
    running = false;
    queue.clear();
    if (timer != null) {
      timer.cancel();
    }
  }

  private void releaseExpired() {
    List<Run> expired = new ArrayList<>();
    synchronized (this) {
      if (!running) {
        return;
      }
      long now = loop.clock().nanoTime();
      while (!queue.isEmpty()
          && queue.peek().untilNanos - now <= 0
          && expired.size() < MAX_RUNS_PER_TASK) {
        expired.add(queue.poll().run);
      }
      if (!queue.isEmpty() && timer == null) {
        timer = loop.schedule(Math.max(0, queue.peek().untilNanos - now), this::woken);
      }
    }
    expired.forEach(onExpired);
  }

  private void woken() {
    synchronized (this) {
      timer = null;
    }
    releaseExpired();
  }
}
