package io.polarj.storage.protocol;

/**
 * The disk's size before and after a {@link GrowDisk}.
 *
 * @param error why the request failed, or an empty string
 */
public record GrowDiskReply(long formerBytes, long bytes, String error) implements StorageMessage {}
