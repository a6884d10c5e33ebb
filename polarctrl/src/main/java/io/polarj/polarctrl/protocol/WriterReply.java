package io.polarj.polarctrl.protocol;

/** The requester's epoch, and the length of its lease from the time it sent the request. */
public record WriterReply(long requestId, long volume, long epoch, long leaseMillis)
    implements CtrlReply {}
