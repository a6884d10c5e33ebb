package io.polarj.verify.storage.cluster;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.replica.RaftReplica;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Checks INV-RAFT-15 without clients, whose requests would wake the groups: they quiesce, and
 * replace a leader that stops or restarts.
 */
final class QuiescenceChecker {
  private final List<ServerNode> nodes;
  private final long volume;
  private final VirtualTime time;

  QuiescenceChecker(List<ServerNode> nodes, long volume, VirtualTime time) {
    this.nodes = nodes;
    this.volume = volume;
    this.time = time;
  }

  void check() {
    time.until("idle groups quiesce", this::allQuiescent);
    for (ServerNode node : nodes) {
      node.host().crash();
      node.host().start();
      time.until("the node restarts", () -> node.server() != null);
      time.until("groups quiesce after a restart", this::allQuiescent);
      node.host().crash();
      time.until("groups quiesce without a node", this::allQuiescent);
      node.host().start();
      time.until("the node returns", () -> node.server() != null);
      time.until("groups quiesce after the node's return", this::allQuiescent);
    }
  }

  private boolean allQuiescent() {
    return IntStream.range(0, ClusterScenario.CHUNKS)
        .allMatch(index -> quiescentWithLeader(new ChunkId(volume, index)));
  }

  private boolean quiescentWithLeader(ChunkId chunk) {
    List<RaftReplica> running =
        nodes.stream().map(node -> node.replica(chunk)).filter(Objects::nonNull).toList();
    return running.stream().allMatch(RaftReplica::quiescent)
        && running.stream().filter(replica -> replica.status().serving()).count() == 1;
  }
}
