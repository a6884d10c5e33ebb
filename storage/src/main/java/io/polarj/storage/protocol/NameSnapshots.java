package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * Adds snapshot names to those that the receiver's replica stores. Names are not replicated, so
 * each replica gets its own request. Answered by {@link ControlReply}: OK once they are durable, or
 * NO_SNAPSHOT if the replica does not have one of the snapshots yet.
 */
public record NameSnapshots(long requestId, ChunkId chunk, List<SnapshotName> names)
    implements StorageMessage {
  public NameSnapshots {
    Objects.requireNonNull(chunk, "chunk");
    names = List.copyOf(names);
  }
}
