package io.polarj.storage.protocol;

import java.util.List;

/**
 * PolarCtrl's reply to a heartbeat.
 *
 * @param nodes the current addresses of all ChunkServers, so that a node finds peers that have
 *     moved
 * @param shared whether the pool has further instances, so that each disk must be divided among its
 *     volumes; never true below format level 0.6
 */
public record NodeHeartbeatReply(long clusterId, long beat, List<GroupMember> nodes, boolean shared)
    implements StorageMessage {
  public NodeHeartbeatReply {
    nodes = List.copyOf(nodes);
  }
}
