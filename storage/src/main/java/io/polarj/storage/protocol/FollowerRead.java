package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * Reads a chunk's current content from any member that has applied all entries up to an index
 * (S10). Answered by {@link ReadReply}, at once with BUSY if the member is behind. It may be sent
 * only at format level 0.6.
 *
 * <p>A restart or a full copy leaves the effects of later entries in a member's blocks, and
 * applying the earlier ones again mixes old and new sectors. The client must therefore learn the
 * incarnation first and then ask for the index, which covers those later entries.
 *
 * @param incarnation from the receiver's {@link ReadIndexReply}
 * @param term from the leader's {@link ReadIndexReply}, like {@code index}
 */
@NullMarked
public record FollowerRead(
    ChunkId chunk, long requestId, long offset, int length, long incarnation, long term, long index)
    implements StorageMessage {}
