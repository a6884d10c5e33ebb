package io.polarj.verify.sim.cluster;

import io.polarj.engine.alter.SortSpace;
import io.polarj.verify.sim.rewrite.Redirect;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Scales down the sizes from which work is divided. The clients' small tables then reach parallel
 * scans and the stages of long builds (D5).
 */
@NullMarked
public final class SmallLimits {
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.of("io/polarj/engine/btree/TreeCursor", "partLeaves", SmallLimits.class),
          Redirect.of("io/polarj/engine/alter/SortSpace", "threads", SmallLimits.class),
          Redirect.of("io/polarj/engine/alter/SortSpace", "stageBytes", SmallLimits.class));

  private static final long PAUSE_NANOS = 400_000_000;
  private static final int STAGES_PER_PAUSE = 5;

  private static int stages;

  private SmallLimits() {}

  public static int partLeaves() {
    return 4;
  }

  public static int threads(SortSpace space) {
    return 2;
  }

  /** Each stage calls this once. An occasional pause lets writers and faults meet the build. */
  public static long stageBytes(SortSpace space) {
    if (++stages % STAGES_PER_PAUSE == 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    return 16 << 10;
  }
}
