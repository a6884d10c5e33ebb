package io.polarj.storage.raft.replica;

import io.polarj.storage.protocol.GroupMember;
import java.io.IOException;
import java.util.List;

/** Receives the events of a replica. Called on the replica's loop. */
public interface RaftListener {
  /** Role, term or readiness to serve changed. */
  void roleChanged(ReplicaStatus status);

  /** Announces members to which the replica will send messages. */
  default void met(List<GroupMember> members) {}

  /** The replica has stopped permanently, after a disk failure or an invariant violation. */
  void failed(IOException error);
}
