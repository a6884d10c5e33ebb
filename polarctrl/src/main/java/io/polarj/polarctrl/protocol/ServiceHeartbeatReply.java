package io.polarj.polarctrl.protocol;

/** The service counts as alive for {@code leaseMillis} from the time it sent its heartbeat. */
public record ServiceHeartbeatReply(long requestId, long leaseMillis) implements CtrlReply {}
