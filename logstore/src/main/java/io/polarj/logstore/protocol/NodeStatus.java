package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/**
 * The state of a log node. The epochs and the complete LSN are on its disk.
 *
 * @param promisedEpoch the node acknowledges nothing to the writers of lower epochs
 * @param viewEpoch the epoch of the view that its log follows, or 0
 * @param logEpoch the epoch that its view's history has at the complete LSN
 * @param startLsn all holders have stored the redo below it, and the node has released that
 * @param completeLsn the end of its log, which has no gaps
 * @param durableLsn the highest LSN that it knows to be on a write quorum
 * @param appliedLsn the highest LSN that it knows a page server to have reached
 * @param usedPercent the share of its ring that holds unreleased redo
 */
public record NodeStatus(
    long nodeId,
    long promisedEpoch,
    long viewEpoch,
    long logEpoch,
    long startLsn,
    long completeLsn,
    long durableLsn,
    long appliedLsn,
    int usedPercent) {

  /** Whether the node has all redo from before the epoch, and so counts towards its quorum. */
  public boolean acknowledges(long epoch) {
    return promisedEpoch == epoch && logEpoch == epoch;
  }

  void writeTo(MessageWriter out) {
    out.putLong(nodeId).putLong(promisedEpoch).putLong(viewEpoch).putLong(logEpoch);
    out.putLong(startLsn).putLong(completeLsn).putLong(durableLsn).putLong(appliedLsn);
    out.putByte(usedPercent);
  }

  static NodeStatus readFrom(MessageReader in) {
    return new NodeStatus(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getByte());
  }
}
