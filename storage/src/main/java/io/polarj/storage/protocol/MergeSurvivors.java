package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * Makes the survivors the only voters of a group that has lost exactly half of them. Every survivor
 * must get the same request. They then elect a leader from all their logs, which loses no committed
 * entry. Answered by {@link ControlReply}: OK once the receiver has stored the new membership, BUSY
 * while it hears from a leader, and INVALID if the survivors may lack a committed entry.
 */
public record MergeSurvivors(long requestId, ChunkId chunk, List<GroupMember> survivors)
    implements StorageMessage {
  public MergeSurvivors {
    Objects.requireNonNull(chunk, "chunk");
    survivors = List.copyOf(survivors);
  }
}
