package io.polarj.server.node;

import io.polarj.engine.recovery.ScanCost;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.disk.ByteSize;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Times the consecutive phases of one promotion, for one line in the log. Thread-safe. */
@NullMarked
public final class PromotionTimes {
  private final Clock clock;
  private final StringJoiner phases = new StringJoiner(", ");
  private final long startNanos;
  private long phaseStartNanos;

  /**
   * Begins at the node's appointment.
   *
   * @param heardAtNanos when the node last heard the previous primary; 0 if it never did
   */
  PromotionTimes(Clock clock, long heardAtNanos) {
    this.clock = clock;
    startNanos = heardAtNanos == 0 ? clock.nanoTime() : heardAtNanos;
    phaseStartNanos = startNanos;
    if (heardAtNanos != 0) {
      ended("election");
    }
  }

  synchronized void ended(String phase) {
    add(phase, clock.nanoTime() - phaseStartNanos, "");
  }

  /** The engine has opened, which began with this scan. */
  synchronized void engineOpened(ScanCost scan) {
    add(
        "redo scan",
        scan.time().toNanos(),
        " (%d groups read, %s adopted)"
            .formatted(scan.groups(), ByteSize.format(scan.adoptedBytes())));
    ended("engine");
  }

  private void add(String phase, long nanos, String note) {
    phases.add(phase + " " + TimeUnit.NANOSECONDS.toMillis(nanos) + note);
    phaseStartNanos += nanos;
  }

  @Override
  public synchronized String toString() {
    return TimeUnit.NANOSECONDS.toMillis(phaseStartNanos - startNanos) + " ms: " + phases;
  }
}
