package io.polarj.polarctrl.view;

/**
 * A summary of the cluster.
 *
 * @param diskBytes the capacity of all ChunkServers that are not lost
 * @param usedBytes the used part of that capacity
 * @param promisedBytes the provisioned size of all replicas, which may exceed the capacity
 * @param mostMoves the number of plans that may run at the same time
 * @param waiting the replicas to create or move that have no plan yet
 * @param stuck those that cannot start now; {@code message} gives the reason for the first
 * @param differing the chunks whose replicas are intact but differ
 * @param leftovers the orphaned replicas that await deletion
 * @param unknownChunks the reported chunks that belong to no volume, because the store was lost
 */
public record ClusterView(
    long clusterId,
    int nodes,
    int up,
    int suspect,
    int lost,
    int volumes,
    int chunks,
    int healthy,
    int degraded,
    int underReplicated,
    int unavailable,
    int differing,
    long diskBytes,
    long usedBytes,
    long promisedBytes,
    int openPlans,
    int mostMoves,
    int waiting,
    int stuck,
    int leftovers,
    int unknownChunks,
    String message) {}
