package io.polarj.engine.api;

/**
 * The purge backlog and the snapshot that holds it.
 *
 * @param backlog the number of finished transactions whose undo is not purged yet
 * @param holder a description of the oldest reader; empty if no reader holds purge back
 * @param heldSeconds how long that reader has held purge back
 */
public record PurgeStatus(long backlog, String holder, long heldSeconds) {}
