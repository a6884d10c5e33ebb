package io.polarj.polarctrl.protocol;

import io.polarj.platform.net.Message;

/** The messages of PolarCtrl's protocol. */
public sealed interface CtrlMessage extends Message permits CtrlRequest, CtrlReply {
  /** Chosen by the client and unique across all its runs. The reply repeats it. */
  long requestId();
}
