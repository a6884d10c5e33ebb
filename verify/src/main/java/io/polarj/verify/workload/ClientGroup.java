package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Activity;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Clients that share tables and an invariant. They use only JDBC, so they run on real and simulated
 * clusters. A client reports a violation by throwing an {@link Anomaly}.
 */
@NullMarked
interface ClientGroup {
  /** Starts a client on any proxy. */
  interface Starter {
    /** {@code slowdown} multiplies the campaign's think time. */
    void start(String label, int slowdown, Activity activity);
  }

  /** Creates the tables through the port, and starts the clients. */
  void start(SqlPort port, Starter starter);

  /** Checks the tables while no operation runs. */
  default void check(SqlPort port) {}

  /** A pause inside an operation, which {@link ClientThreads#hurry} ends early. */
  static void pauseUpTo(Duration limit, RandomStream random) {
    LockSupport.parkNanos(random.nextLong(limit.toNanos()));
  }
}
