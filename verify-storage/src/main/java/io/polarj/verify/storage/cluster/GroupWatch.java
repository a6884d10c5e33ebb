package io.polarj.verify.storage.cluster;

import io.polarj.platform.sim.SimLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.verify.storage.raft.GroupInvariants;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks each group's invariants after every event.
 *
 * <p>A replica changes only on its own node's loop, so only that node's replicas are checked,
 * against everything that the group has ever reported. All replicas are rechecked in full
 * periodically and at the end.
 */
final class GroupWatch {
  private static final int FULL_CHECK_INTERVAL = 8192;

  private final List<ServerNode> nodes;
  private final Map<ChunkId, GroupInvariants> groups = new HashMap<>();
  private int events;

  /** {@code nodes} is a live view of the current nodes. */
  GroupWatch(List<ServerNode> nodes) {
    this.nodes = nodes;
  }

  /** Checks the node whose loop has just processed an event. */
  void after(SimLoop activeLoop) {
    if (++events % FULL_CHECK_INTERVAL == 0) {
      checkAll();
      return;
    }
    for (int i = 0; i < nodes.size(); i++) { // hot path: avoid streams and iterators
      ServerNode node = nodes.get(i);
      if (node.host().loop() == activeLoop) {
        node.eachReplica((chunk, replica) -> invariants(chunk).observe(node.id(), replica));
        return;
      }
    }
  }

  void checkAll() {
    for (ServerNode node : nodes) {
      node.eachReplica((chunk, replica) -> invariants(chunk).observeAll(node.id(), replica));
    }
  }

  private GroupInvariants invariants(ChunkId chunk) {
    return groups.computeIfAbsent(chunk, id -> new GroupInvariants(header -> {}));
  }
}
