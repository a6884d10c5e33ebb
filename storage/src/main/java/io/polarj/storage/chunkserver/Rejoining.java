package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeSet;

/**
 * Tracks which replicas have not rejoined their groups since the start. A replica has rejoined once
 * it has applied its whole log and has the current leader's barrier. It is not tracked after that.
 */
final class Rejoining {
  /** A check ends after this many replicas that have not rejoined. */
  private static final int MAX_MISSING = 64;

  private final TreeSet<ChunkId> awaited;

  Rejoining(Map<ChunkId, Group> groups) {
    awaited = new TreeSet<>(groups.keySet());
  }

  /** Checks the remaining replicas, and returns whether all have rejoined. */
  boolean over(Map<ChunkId, Group> groups) {
    int missing = 0;
    for (Iterator<ChunkId> it = awaited.iterator(); it.hasNext() && missing < MAX_MISSING; ) {
      Group group = groups.get(it.next());
      if (group == null || back(group.replica())) {
        it.remove();
      } else {
        missing++;
      }
    }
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
