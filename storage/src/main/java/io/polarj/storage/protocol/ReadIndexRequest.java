package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * Asks a member for its part of a {@link FollowerRead}. Any member answers, with {@link
 * ReadIndexReply}. It may be sent only at format level 0.6.
 */
@NullMarked
public record ReadIndexRequest(ChunkId chunk, long requestId) implements StorageMessage {}
