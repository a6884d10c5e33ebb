package io.polarj.storage.protocol;

import java.nio.ByteBuffer;

/**
 * A {@link WriteRequest} that is encoded directly from the caller's buffer, and is decoded as a
 * {@link WriteRequest}. Only for networks whose {@code encodesAtOnce} is true.
 *
 * @param payload a direct buffer, whose position is left unchanged
 */
public record WriteFromMemory(
    ChunkId chunk,
    long epoch,
    long clientId,
    long sequence,
    long oldestPending,
    long offset,
    ByteBuffer payload,
    int snapshot)
    implements StorageMessage {}
