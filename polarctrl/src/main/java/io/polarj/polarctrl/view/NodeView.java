package io.polarj.polarctrl.view;

import io.polarj.storage.protocol.NodeMetrics;

/**
 * A ChunkServer.
 *
 * @param admin IN_SERVICE, DRAINING, LOST_BY_SILENCE or LOST_BY_ORDER
 * @param silentMillis the time since its last heartbeat, or -1 if none has arrived since PolarCtrl
 *     started
 * @param promisedBytes the provisioned size of its replicas, however little of them is written
 * @param drainTotal its number of replicas when it was decommissioned
 * @param leftovers its orphaned replicas that await deletion
 * @param metrics from its last heartbeat
 */
public record NodeView(
    int node,
    String address,
    String failureDomain,
    NodeState state,
    String admin,
    long silentMillis,
    String disk,
    String diskMessage,
    long totalBytes,
    long freeBytes,
    long promisedBytes,
    int replicas,
    int leads,
    int drainTotal,
    int leftovers,
    IoView io,
    NodeMetrics metrics) {}
