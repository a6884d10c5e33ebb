package io.polarj.verify.sim.cluster;

import io.polarj.engine.buffer.CachedPageReplay;
import io.polarj.verify.sim.rewrite.Redirect;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Stops a replica's reader now and then between two pages, as a busy host would. Computing takes no
 * virtual time, so a split would otherwise never arrive during a descent (R4).
 */
@NullMarked
public final class SlowReaders {
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.of("io/polarj/engine/buffer/CachedPageReplay", "visibleLsn", SlowReaders.class)
              .in("io/polarj/engine/mtr/PageMtr"));

  private static final long PAUSE_NANOS = 10_000_000;
  private static final int PAGES_PER_PAUSE = 23;

  private static int pages;

  private SlowReaders() {}

  public static long visibleLsn(CachedPageReplay replay) {
    if (++pages % PAGES_PER_PAUSE == 0 && !Thread.currentThread().getName().contains("applier")) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    return replay.visibleLsn();
  }
}
