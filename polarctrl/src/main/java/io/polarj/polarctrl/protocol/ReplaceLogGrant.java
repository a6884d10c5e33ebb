package io.polarj.polarctrl.protocol;

/**
 * Stores a grant if {@code expected} is still the newest; answered by {@link LogGrantReply}. Only
 * the volume's writer may do so, and {@code epoch} is its epoch on the volume.
 */
public record ReplaceLogGrant(
    long requestId, String volume, long epoch, String expected, String next)
    implements CtrlRequest {}
