package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * Creates a replica of the chunk on the receiver. PolarCtrl sends it to every member. Idempotent.
 * Answered by {@link ControlReply}.
 *
 * @param chunkBytes a multiple of 64 KiB
 * @param epoch the volume's epoch at creation
 * @param members the initial voters, the same list for all of them; empty for a replica added to an
 *     existing group, which waits to hear from the leader
 * @param volume stored with the replica and included in its reports
 * @param generation 0 for a volume's original replicas. A later replica has a higher number than
 *     all earlier ones of the chunk, so that a late {@link DeleteChunk} cannot remove it. If a
 *     replica of another generation exists, the reply is ALREADY_EXISTS
 * @param origin the base of a clone; the reply is BUSY until the local parent has the snapshot
 */
public record CreateChunk(
    long requestId,
    ChunkId chunk,
    long chunkBytes,
    long epoch,
    List<GroupMember> members,
    VolumeLabel volume,
    long generation,
    Origin origin)
    implements StorageMessage {
  /**
   * The initial content of a clone: a snapshot of another chunk with a replica on the same node.
   *
   * @param chunk null if the replica is not a clone
   */
  public record Origin(ChunkId chunk, int snapshot) {
    public static final Origin NONE = new Origin(null, 0);

    public Origin {
      if (chunk == null ? snapshot != 0 : snapshot < 1 || snapshot > StorageLimits.MAX_SNAPSHOT) {
        throw new IllegalArgumentException("snapshot " + snapshot + " of " + chunk);
      }
    }

    public boolean present() {
      return chunk != null;
    }
  }

  public CreateChunk {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(volume, "volume");
    Objects.requireNonNull(origin, "origin");
    members = List.copyOf(members);
  }

  /** Creates an original replica without a volume label. */
  public CreateChunk(
      long requestId, ChunkId chunk, long chunkBytes, long epoch, List<GroupMember> members) {
    this(
        requestId,
        chunk,
        chunkBytes,
        epoch,
        members,
        VolumeLabel.UNKNOWN,
        0,
        CreateChunk.Origin.NONE);
  }
}
