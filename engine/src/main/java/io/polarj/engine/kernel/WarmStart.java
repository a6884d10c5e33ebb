package io.polarj.engine.kernel;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.recovery.AppliedRedo;
import java.time.Duration;

/**
 * What a replica has in memory when its node is promoted. Recovery runs as after a crash, but takes
 * redo and pages from here instead of reading them again.
 *
 * @param redo the redo that the replica has applied, or null; valid until {@code pages} is closed
 */
public record WarmStart(AppliedRedo redo, InheritedPages pages) {
  /**
   * For this long after a promotion, purge, background recovery and preloading leave the processors
   * and storage to the clients that have waited.
   */
  public static final Duration HEAD_START = Duration.ofMillis(1500);

  /** Zero after a cold start. */
  public Duration headStart() {
    return redo == null ? Duration.ZERO : HEAD_START;
  }

  public static WarmStart cold() {
    return new WarmStart(null, InheritedPages.none());
  }
}
