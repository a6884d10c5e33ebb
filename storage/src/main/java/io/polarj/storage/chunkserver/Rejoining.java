package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.Map;
import java.util.TreeSet;

/**
 * After a start: which replicas are not back in their groups yet. One is back when it has applied
 * all that its log holds and has the barrier of the leader that it follows, or is. Each is awaited
 * once; what it does later is no longer this class's business.
 */
final class Rejoining {
  private final TreeSet<ChunkId> awaited;

  Rejoining(Map<ChunkId, Group> groups) {
    awaited = new TreeSet<>(groups.keySet());
  }

  /** Looks at those still awaited; whether none is left. */
  boolean over(Map<ChunkId, Group> groups) {
    awaited.removeIf(chunk -> !groups.containsKey(chunk) || back(groups.get(chunk).replica()));
    return awaited.isEmpty();
  }

  private static boolean back(RaftReplica replica) {
    ReplicaStatus status = replica.status();
    return replica.replayed()
        && status.leaderHint() != 0
        && status.barrierTerm() == status.term()
        && status.applied() >= status.last();
  }
}
