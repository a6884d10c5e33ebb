package io.polarj.polarctrl.protocol;

/** A reply from PolarCtrl. Unless the status is OK, only the message is meaningful. */
public sealed interface CtrlReply extends CtrlMessage
    permits Refusal,
        VolumeReply,
        RouteReply,
        WriterReply,
        ServiceHeartbeatReply,
        StatusReply,
        InstancesReply,
        LogGrantReply {
  default CtrlStatus status() {
    return CtrlStatus.OK;
  }

  default String message() {
    return "";
  }
}
