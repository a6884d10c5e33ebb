package io.polarj.engine.trx;

/**
 * The oldest snapshot on a node.
 *
 * @param connectionId the reader's connection on that node, or 0 if it is not known
 */
public record PurgeHold(String node, long connectionId, long snapshotLsn) {
  public static final PurgeHold NONE = new PurgeHold("", 0, Long.MAX_VALUE);

  public PurgeHold older(PurgeHold other) {
    return other.snapshotLsn < snapshotLsn ? other : this;
  }

  public String describe() {
    return connectionId == 0 ? node : "connection " + connectionId + " on " + node;
  }
}
