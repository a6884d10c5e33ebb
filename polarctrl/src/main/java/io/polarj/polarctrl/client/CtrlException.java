package io.polarj.polarctrl.client;

import io.polarj.polarctrl.protocol.CtrlStatus;
import java.io.IOException;

/** PolarCtrl refused, or did not answer in time. */
public final class CtrlException extends IOException {
  private static final long serialVersionUID = 1L;
  private final CtrlStatus status;
  private final String reason;

  public CtrlException(CtrlStatus status, String message) {
    super("PolarCtrl: " + status + ": " + message);
    this.status = status;
    reason = message;
  }

  /** The same refusal with the stack of the thread that waited for it. */
  CtrlException(CtrlException original) {
    super(original.getMessage(), original);
    this.status = original.status;
    reason = original.reason;
  }

  /** The message without its source and status. */
  public String reason() {
    return reason;
  }

  public CtrlStatus status() {
    return status;
  }
}
