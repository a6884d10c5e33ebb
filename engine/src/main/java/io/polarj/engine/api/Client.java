package io.polarj.engine.api;

import java.util.function.LongConsumer;

/**
 * The session that runs a transaction, as lock reports show it. Thread-safe; must not block, except
 * in the methods for builds.
 */
public interface Client {
  long connectionId();

  /** The statement in progress, or null. */
  String currentStatement();

  /** The kind of the statement in progress, such as DROP TABLE; empty if it is unknown. */
  default String statementKind() {
    return "";
  }

  /** Reports what the statement waits for, for the process list. Null ends the wait. */
  default void waitState(String state) {}

  /** Whether the connection is being closed, as after KILL CONNECTION. */
  default boolean killed() {
    return false;
  }

  /** The time after which a wait for a lock is interrupted. Called on the thread that waits. */
  @Internal
  default long remainingNanos() {
    return Long.MAX_VALUE;
  }

  /** Reports the start and the end of each wait for a row or metadata lock, on its thread. */
  @Internal
  default void waitsForLock(boolean waits) {}

  /** Reports the duration of a wait, on the thread that waited. */
  default void waitedForRowLock(long nanos) {}

  /** Like {@link #waitedForRowLock}. It includes the wait of DDL for the replicas' readers. */
  @Internal
  default void waitedForMetadataLock(long nanos) {}

  /**
   * Runs a phase of DDL that reads a table, within the client's memory limits. The phase gets the
   * bytes that it may use for sorting, and must survive an exception from any read.
   */
  @Internal
  default void runBuild(long wantedSortBytes, LongConsumer phase) {
    phase.accept(wantedSortBytes);
  }

  /** Runs a part of such a phase on the calling worker, within the same limits. Thread-safe. */
  @Internal
  default void runBuildTask(Runnable task) {
    task.run();
  }

  /** Runs often during such a phase, while no page is latched. It may wait for a processor. */
  @Internal
  default void buildContinues() {}

  /** Whether the node has asked its sessions to leave. */
  @Internal
  default boolean losesNode() {
    return false;
  }

  /** Precedes each lasting effect of DDL. It throws if the statement must have none. */
  @Internal
  default void beforeDdlCommit() {}
}
