package io.polarj.polarctrl.store;

/** An operation on PolarCtrl's store failed. */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }

  /** PolarCtrl can still list a deleted volume if the reply to that commit was lost. */
  public static StoreException volumeDeleted(long volume) {
    return new StoreException(
        "volume number " + volume + " was deleted; delete it again if it is still listed", null);
  }
}
