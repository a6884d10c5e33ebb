package io.polarj.replication.replica;

/**
 * A replica's state, for {@code polarj status}.
 *
 * @param serving whether it currently serves reads
 * @param attached whether it is registered with the primary
 * @param lagBytes the redo that is announced as durable but not yet applied
 * @param lagMillis how long announced redo has been waiting to be applied
 * @param rejoins how often it has restarted from the checkpoint
 * @param lastError the last apply error or the primary's reason for refusing it; empty if none
 */
public record ReplicaStatus(
    boolean serving,
    boolean attached,
    String primaryAddress,
    String primarySqlAddress,
    long primaryEpoch,
    long replicaId,
    long appliedLsn,
    long durableLsn,
    long commitLsn,
    long lagBytes,
    long lagMillis,
    long leaseRemainingMillis,
    long attachments,
    long rejoins,
    String lastError) {}
