package io.polarj.polarctrl.protocol;

/** Asks for the grant of a database in log mode; answered by {@link LogGrantReply}. */
public record ReadLogGrant(long requestId, String volume) implements CtrlRequest {}
