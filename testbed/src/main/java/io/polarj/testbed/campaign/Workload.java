package io.polarj.testbed.campaign;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Clients or checks that take part in a {@link Campaign}. Its thread calls these methods in the
 * order of their declaration. An exception fails the campaign.
 */
@NullMarked
public interface Workload extends AutoCloseable {
  default void beforeFaults(Round round) {}

  default void injected(Round round, Fault fault) {}

  /** The faults have lasted for their minimum time, and remain until this returns. */
  default void duringFaults(Round round) {}

  default void ended(Fault fault) {}

  /** Waits until the recovered cluster serves this workload. Also precedes the first round. */
  default void awaitProgress() throws IOException {}

  default void checkRound(Round round) {}

  /** Stops the clients, after the last round or a failure. */
  @Override
  default void close() {}

  /** Checks and reports the whole campaign, once all workloads have stopped. */
  default void finish() {}
}
