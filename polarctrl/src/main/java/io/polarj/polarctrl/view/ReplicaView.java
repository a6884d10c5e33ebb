package io.polarj.polarctrl.view;

/**
 * A replica of a chunk.
 *
 * @param role as reported by the node, or VOTER if there is no report
 * @param behind whether it had not caught up in its last two reports
 * @param damagedSectors the sectors that are damaged now
 * @param repairedSectors the sectors repaired since the node started
 * @param divergentBlocks the intact blocks that differ from another member's (leader only)
 * @param oddNode the only node that differs in all those blocks, or 0 (leader only)
 * @param scrubPasses the complete verifications since the node started
 */
public record ReplicaView(
    int node,
    String role,
    NodeState nodeState,
    boolean lost,
    boolean caughtUp,
    boolean behind,
    long appliedIndex,
    long allocatedBytes,
    long damagedSectors,
    long repairedSectors,
    long divergentBlocks,
    int oddNode,
    long scrubPasses) {}
