package io.polarj.sql.exec;

import io.polarj.platform.net.Address;

/**
 * The node that this node replicates from, for SHOW REPLICA STATUS.
 *
 * @param address the source's SQL address
 * @param error the reason why replication has stopped, or empty
 */
public record ReplicationSource(
    Address address,
    long serverId,
    String serverUuid,
    boolean connected,
    boolean applying,
    long receivedLsn,
    long appliedLsn,
    long lagMillis,
    String error) {}
