package io.polarj.polarctrl.protocol;

import java.util.List;

/**
 * The newest grant of a log, which is opaque to PolarCtrl, or an empty text if there is none.
 *
 * @param replaced whether this request has stored it. A repeated request has not.
 * @param drainingNodes the ChunkServers that an operator has decommissioned
 */
public record LogGrantReply(
    long requestId, String grant, boolean replaced, List<Integer> drainingNodes)
    implements CtrlReply {}
