package io.polarj.storage.protocol;

/**
 * Starts a scrub of all the receiver's replicas at the full scrub rate, unless one is running.
 * There is no reply; {@link NodeMetrics} reports the progress.
 *
 * @param node the intended receiver; another node that has taken over its address ignores the
 *     request
 */
public record ScrubDisk(int node) implements StorageMessage {}
