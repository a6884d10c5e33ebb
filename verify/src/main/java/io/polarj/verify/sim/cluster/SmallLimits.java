package io.polarj.verify.sim.cluster;

import io.polarj.engine.alter.SortSpace;
import io.polarj.engine.trx.PurgeLag;
import io.polarj.verify.sim.rewrite.Redirect;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Scales down the sizes from which work is divided. The clients' small tables then reach
 * parallel scans and the stages of long builds (D5).
 */
@NullMarked
public final class SmallLimits {
  static final List<Redirect> REDIRECTS =
      List.of(
          Redirect.of("io/polarj/engine/btree/TreeCursor", "partLeaves", SmallLimits.class),
          Redirect.of("io/polarj/engine/alter/SortSpace", "threads", SmallLimits.class),
          Redirect.of("io/polarj/engine/alter/SortSpace", "stageBytes", SmallLimits.class));

  private static final long STAGE_NANOS = 50_000_000;

  private SmallLimits() {}

  public static int partLeaves() {
    return 4;
  }

  public static int threads(SortSpace space) {
    return 2;
  }

  /** Each stage calls this once. The pause lets writers and faults meet the build. */
  public static long stageBytes(SortSpace space) {
    LockSupport.parkNanos(STAGE_NANOS);
    return 16 << 10;
  }
}
