package io.polarj.replication.protocol;

import io.polarj.platform.net.Message;

/**
 * Messages between a primary and its replicas. Any message may be lost, duplicated or reordered.
 *
 * <p>An attachment is identified by the primary's epoch and a replica id that is unique within that
 * epoch. Points in time are readings of the replica's clock, which the primary only echoes.
 */
public sealed interface ReplicationMessage extends Message {

  /**
   * A replica's request to be registered.
   *
   * @param nodeId identifies this run of the replica's process
   * @param attempt increases with each request and is echoed in the reply
   * @param clusterIdHigh 0, like {@code clusterIdLow}, if the replica does not know its cluster yet
   * @param previousEpoch the epoch of the current or last attachment, or 0
   * @param leaseHeld whether the lease of that attachment is still valid
   * @param appliedLsn 0 if the replica has applied nothing
   * @param oldestSnapshotLsn the oldest snapshot of the replica's readers
   */
  record Attach(
      long nodeId,
      int attempt,
      String name,
      String sqlAddress,
      long clusterIdHigh,
      long clusterIdLow,
      long previousEpoch,
      long previousReplicaId,
      boolean leaseHeld,
      long appliedLsn,
      long oldestSnapshotLsn,
      long sentNanos)
      implements ReplicationMessage {}

  /** How an attachment relates to the previous one. */
  enum Continuity {
    /** Unrelated. Pages that the replica read after its lease expired may be future pages. */
    NONE,
    /** The replica has been registered without interruption. */
    HELD,
    /**
     * The primary is new and still holds all bounds. Valid only if the old lease has not expired.
     */
    GRACE
  }

  /**
   * The replica is registered.
   *
   * @param durableLsn read after the registration; the replica's pages are consistent from this LSN
   *     on
   * @param checkpointLsn redo from this LSN on is retained for the replica
   * @param leaseNanos the duration of the lease, measured from {@code sentNanos}
   */
  record AttachReply(
      long nodeId,
      int attempt,
      long epoch,
      long replicaId,
      long clusterIdHigh,
      long clusterIdLow,
      Continuity continuity,
      long durableLsn,
      long commitLsn,
      long checkpointLsn,
      long leaseNanos,
      long sentNanos,
      String primarySqlAddress)
      implements ReplicationMessage {}

  /** The replica cannot be registered until an operator removes the cause. */
  record AttachRefused(long nodeId, int attempt, String reason) implements ReplicationMessage {}

  /**
   * A copy of the durable redo from an LSN on, sent just before its announcement. A replica that
   * misses it reads that redo from storage. Needs format level 0.3.
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared or changed.
  record RedoCopy(long epoch, long replicaId, long fromLsn, byte[] redo)
      implements ReplicationMessage {}

  /**
   * The primary's position.
   *
   * @param commitLsn the LSN of the newest durable commit
   * @param releaseLsn the pages in storage contain all changes up to this LSN
   * @param grantNanos the {@code sentNanos} of the newest message that renewed the lease
   * @param acceptsIdle whether the replica may report that it is idle. Needs format level 0.5.
   */
  record Announce(
      long epoch,
      long replicaId,
      long sequence,
      long durableLsn,
      long commitLsn,
      long releaseLsn,
      long grantNanos,
      boolean acceptsIdle)
      implements ReplicationMessage {}

  /**
   * A replica's position. Also requests a renewal of the lease.
   *
   * @param announceSequence the newest announcement received
   * @param oldestSnapshotLsn no reader on the replica needs a version that was replaced at or below
   *     this LSN
   * @param neededLsn the replica will read redo from this LSN on
   * @param idle whether no transaction began lately, so that announcements may be rarer
   */
  record Ack(
      long epoch,
      long replicaId,
      long sequence,
      long announceSequence,
      long appliedLsn,
      long oldestSnapshotLsn,
      long neededLsn,
      long sentNanos,
      ReaderReport readers,
      boolean idle)
      implements ReplicationMessage {}

  /** Asks for the LSN that strict reads must wait for. A retransmission keeps its sequence. */
  record ReadPositionRequest(long epoch, long replicaId, long sequence)
      implements ReplicationMessage {}

  /** {@code commitLsn} covers every commit that was acknowledged before the request was sent. */
  record ReadPositionReply(long epoch, long replicaId, long sequence, long commitLsn)
      implements ReplicationMessage {}

  /** The primary has no such attachment, or has evicted it. */
  record NotAttached(long epoch, long replicaId) implements ReplicationMessage {}

  /** The replica has stopped serving reads and gives up its lease. */
  record Detach(long epoch, long replicaId) implements ReplicationMessage {}
}
