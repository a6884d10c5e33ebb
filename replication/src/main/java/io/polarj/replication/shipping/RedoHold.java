package io.polarj.replication.shipping;

import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.util.HexFormat;

/**
 * The durable registration of a standby on its source.
 *
 * @param lsn the standby needs the redo from here on
 * @param blocksCommits whether commits wait for the standby
 */
public record RedoHold(Standby standby, long lsn, boolean blocksCommits) {
  /** The name of a standby cluster in status output and commands. */
  public static String name(long clusterId) {
    return "standby-" + HexFormat.of().toHexDigits((int) clusterId);
  }
}
