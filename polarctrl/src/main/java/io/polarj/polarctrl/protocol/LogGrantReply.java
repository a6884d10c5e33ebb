package io.polarj.polarctrl.protocol;

/**
 * The newest grant of a log, which is opaque to PolarCtrl, or an empty text if there is none.
 *
 * @param replaced whether this request has stored it. A repeated request has not.
 */
public record LogGrantReply(long requestId, String grant, boolean replaced) implements CtrlReply {}
