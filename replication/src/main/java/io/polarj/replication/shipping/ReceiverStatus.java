package io.polarj.replication.shipping;

import io.polarj.replication.shipping.ShippingMessage.CommitMode;

/**
 * A standby's view of shipping.
 *
 * @param error the reason for a state other than COPYING or STREAMING; otherwise empty
 * @param sourceId the source's cluster id, or 0 before its first redo reply
 * @param caughtUp how many replies have reached the end of the source's log
 */
public record ReceiverStatus(
    State state,
    String error,
    long copiedBytes,
    long totalBytes,
    long sourceId,
    boolean sourceWritable,
    long sourceLsn,
    long lagMillis,
    CommitMode mode,
    long caughtUp) {
  public static final ReceiverStatus STARTING =
      new ReceiverStatus(State.CONNECTING, "", 0, 0, 0, false, 0, 0, CommitMode.ASYNCHRONOUS, 0);

  /** The receiver keeps retrying in every state. */
  public enum State {
    CONNECTING,
    COPYING,
    STREAMING,
    FAILED,
    NEEDS_RESEED
  }

  /** Whether the error needs an operator, unlike a source that is briefly unavailable. */
  public boolean failed() {
    return state == State.FAILED || state == State.NEEDS_RESEED;
  }
}
