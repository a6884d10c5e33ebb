package io.polarj.storage.protocol;

import java.util.List;

/**
 * PolarCtrl's reply to a heartbeat.
 *
 * @param nodes the current addresses of all ChunkServers, so that a node finds peers that have
 *     moved
 */
public record NodeHeartbeatReply(long clusterId, long beat, List<GroupMember> nodes)
    implements StorageMessage {
  public NodeHeartbeatReply {
    nodes = List.copyOf(nodes);
  }
}
