package io.polarj.polarctrl.protocol;

/** An operator's command was refused. The message gives the cause and the remedy. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final CtrlStatus status;

  public RefusedException(CtrlStatus status, String message) {
    super(message);
    this.status = status;
  }

  public CtrlStatus status() {
    return status;
  }
}
