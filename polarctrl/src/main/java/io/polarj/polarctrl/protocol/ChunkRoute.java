package io.polarj.polarctrl.protocol;

import io.polarj.storage.protocol.GroupMember;
import java.util.List;

/** The location of a chunk. {@code leader} is the last reported node, or 0 if unknown. */
public record ChunkRoute(int chunk, int leader, List<GroupMember> members) {
  public ChunkRoute {
    members = List.copyOf(members);
  }
}
