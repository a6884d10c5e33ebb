package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * The reply to a {@link ReadIndexRequest}.
 *
 * @param incarnation changes with every restart and full copy of the replica; 0 if it serves no
 *     follower reads now
 * @param index from the leader, an index that no entry committed before the request exceeds; {@link
 *     #NO_INDEX} from other members
 */
@NullMarked
public record ReadIndexReply(ChunkId chunk, long requestId, long incarnation, long term, long index)
    implements StorageMessage {
  public static final long NO_INDEX = -1;
}
