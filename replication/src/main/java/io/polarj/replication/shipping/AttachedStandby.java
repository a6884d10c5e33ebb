package io.polarj.replication.shipping;

import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;

/**
 * A source's view of one standby.
 *
 * @param state for display
 * @param purgeLsn the oldest snapshot of its readers, or {@code Long.MAX_VALUE} if it holds none
 */
public record AttachedStandby(
    String name,
    Address address,
    String state,
    CommitMode mode,
    long receivedLsn,
    long lagBytes,
    long lagMillis,
    long purgeLsn) {
  static final String STREAMING = "streaming";

  public boolean streaming() {
    return state.equals(STREAMING);
  }
}
