package io.polarj.pfs.volume;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the journal of a busy read-only mount before its last poll expires (INV-PFS-4). After the
 * expiry, every read would wait for a poll's four round trips. Thread-safe.
 */
@NullMarked
final class EarlyPolls {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyPolls.class);
  private static final long DUE_NANOS = BlockQuarantine.TRUST_NANOS / 3 * 2;

  private final PfsVolume volume;
  private final Executor threads;
  private final AtomicBoolean polling = new AtomicBoolean();

  EarlyPolls(PfsVolume volume, Executor threads) {
    this.volume = volume;
    this.threads = threads;
  }

  /** A read that begins after the expiry polls by itself. */
  void beforeRead(long pollAgeNanos) {
    if (pollAgeNanos >= DUE_NANOS
        && pollAgeNanos < BlockQuarantine.TRUST_NANOS
        && polling.compareAndSet(false, true)) {
      threads.execute(this::poll);
    }
  }

  private void poll() {
    try {
      volume.refresh();
    } catch (IOException e) {
      LOG.debug("an early journal poll failed; reads will repeat it and report the error", e);
    } finally {
      polling.set(false);
    }
  }
}
