package io.polarj.testbed.campaign;

import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A real or simulated cluster that a {@link Campaign} injects faults into. Only the campaign's
 * thread calls it.
 */
@NullMarked
public interface Testbed {
  /** A round's faults, once their victims are chosen. Its {@code toString} names the victims. */
  interface Injector {
    ActiveFault inject(Fault fault) throws IOException;

    /** Lets the injected faults last for their minimum time. */
    default void hold(Round round) {
      Waits.pause(round.hold());
    }

    /** Waits until the cluster is healthy again, without helping it. */
    void awaitRecovery();
  }

  /** Returns when the cluster is healthy. */
  void start() throws IOException;

  Injector chooseVictims(Round round);

  /** Records where the cluster waits after a failure, before any fault or client has ended. */
  void dumpThreads(Throwable failure);

  /** Leaves a thread dump in the log of each process. */
  static void dumpThreadsOf(List<ProcessHandle> processes) {
    if (!processes.isEmpty()) {
      Programs.signal("QUIT", processes);
      Waits.pause(Duration.ofSeconds(3));
    }
  }
}
