package io.polarj.storage.protocol;

/**
 * Enlarges the receiver's disk. Idempotent, and answered by {@link GrowDiskReply}. It may be sent
 * only at format level 0.4.
 *
 * @param node the intended receiver; any other node refuses the request
 * @param bytes the new size, or 0 for at least the size of the disk's file system
 */
public record GrowDisk(int node, long bytes) implements StorageMessage {}
