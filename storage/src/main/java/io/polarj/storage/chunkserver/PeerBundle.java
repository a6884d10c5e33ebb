package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Message;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.List;
import java.util.Objects;

/**
 * A batch of messages from one ChunkServer to another, across all groups that they share. Many idle
 * groups thus cost only a few network messages.
 *
 * @param node the sender
 * @param freeBlocks the sender's free blocks; a write that allocates needs one on a majority
 * @param logSpace the bytes that the sender's WAL and memory can still accept; a write waits until
 *     a majority has space for it
 */
public record PeerBundle(int node, long freeBlocks, long logSpace, List<RaftMessage> messages)
    implements Message {
  public PeerBundle {
    Objects.requireNonNull(messages, "messages");
    messages = List.copyOf(messages);
  }

  static boolean carriesData(RaftMessage message) {
    return (message instanceof RaftMessage.Append append && append.entries().length > 0)
        || message instanceof RaftMessage.Supply
        || message instanceof RaftMessage.CopyPiece;
  }

  /** ParallelRaft allows entries and replies to be reordered. Heartbeats stay in order. */
  @Override
  public boolean mayOvertake() {
    return messages.stream().noneMatch(RaftMessage.Heartbeat.class::isInstance);
  }
}
