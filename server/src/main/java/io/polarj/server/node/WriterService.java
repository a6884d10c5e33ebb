package io.polarj.server.node;

import io.polarj.engine.api.Engine;
import io.polarj.sql.exec.ReplicationSource;
import java.util.Optional;
import java.util.Set;

/**
 * What the elected node runs on its read-write mount. It ends either with {@link #close}, or with
 * {@link #halt} followed by {@link #abandon}.
 */
interface WriterService extends AutoCloseable {
  /** The engine behind the primary's ports. */
  Engine engine();

  /** The row of SHOW REPLICA STATUS on those ports. */
  default Optional<ReplicationSource> source() {
    return Optional.empty();
  }

  /** Names the only nodes that can hold replica leases from earlier writers. Must not block. */
  void inheritLeases(Set<String> holders);

  /** False after a permanent failure; the node then resigns. */
  boolean healthy();

  NodeReport report();

  StandbyRequests standbyRequests();

  /** Fails the commits that wait for a synchronous standby, so that their sessions can end. */
  default void abortCommitWaits() {}

  /** Stops writing. {@code idle}: this is a planned handover, and all sessions have ended. */
  void halt(boolean idle);

  /** Releases all resources without writing, once the sessions have ended. */
  void abandon();

  /** What {@link #close} is doing. The text changes while it makes progress. Thread-safe. */
  default String stopProgress() {
    return "closing the database";
  }

  /** Shuts down cleanly, once the sessions have ended. */
  @Override
  void close();

  /** The wall-clock time until which it has no background work that forbids sleep, or 0. */
  default long idleUntilMillis() {
    return 0;
  }
}
