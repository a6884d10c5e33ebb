package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Message;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.List;
import java.util.Objects;

/**
 * What one ChunkServer has to say to another at one time, of all the groups they share, so that
 * many idle groups cost a few messages and not thousands.
 *
 * @param node the sender
 * @param freeBlocks of the sender's disk: a write that needs a new block needs one on a majority
 * @param logRoom bytes that clients may still bring to the sender's log and memory: a write waits
 *     until a majority has space for it
 */
public record PeerBundle(int node, long freeBlocks, long logRoom, List<RaftMessage> messages)
    implements Message {
  public PeerBundle {
    Objects.requireNonNull(messages, "messages");
    messages = List.copyOf(messages);
  }

  static boolean bringsData(RaftMessage message) {
    return (message instanceof RaftMessage.Append append && append.entries().length > 0)
        || message instanceof RaftMessage.Supply
        || message instanceof RaftMessage.CopyPiece;
  }

  /** Entries and what followers answer may (ParallelRaft); heartbeats keep to their order. */
  @Override
  public boolean mayOvertake() {
    return messages.stream().noneMatch(RaftMessage.Heartbeat.class::isInstance);
  }
}
