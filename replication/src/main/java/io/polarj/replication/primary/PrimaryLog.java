package io.polarj.replication.primary;

import java.util.function.LongConsumer;

/**
 * The state of the primary's log that the announcer reads. Called on the loop; no method blocks.
 */
public interface PrimaryLog {
  /** The writer epoch, which increases each time a primary starts on the volume. */
  long epoch();

  long clusterIdHigh();

  long clusterIdLow();

  long durableLsn();

  /** The durable redo between the LSNs, or no bytes if replicas must read it from storage. */
  default byte[] recentRedo(long fromLsn, long toLsn) {
    return new byte[0];
  }

  /**
   * Whether replicas without readers may get rarer announcements. Whatever waits for a replica must
   * then call {@link Announcer#hurry}.
   */
  default boolean acceptsIdleReplicas() {
    return false;
  }

  /** Whether a statement may be waiting for the replicas, so that an eviction is urgent. */
  default boolean awaitsReplicas() {
    return true;
  }

  /** Whether writers pause because the checkpoint is too old. */
  default boolean awaitsCheckpoint() {
    return false;
  }

  /** LSN of the newest durable commit. */
  long commitLsn();

  /**
   * Reports, on the loop, an LSN that covers every commit acknowledged before this call. A standby
   * asks its source, and does not report if that is unreachable.
   */
  void readPosition(LongConsumer reply);

  long checkpointLsn();
}
