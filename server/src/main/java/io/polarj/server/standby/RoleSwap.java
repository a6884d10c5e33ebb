package io.polarj.server.standby;

import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.standby.StandbyNode;
import java.io.IOException;
import java.time.Duration;

/**
 * The part of a planned role swap that precedes the standby's promotion. The source becomes a
 * standby first, so there are never two primaries. An interrupted swap leaves two standbys and can
 * be repeated.
 */
public final class RoleSwap {
  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(30);
  private static final Duration DEMOTION_LIMIT = Duration.ofMinutes(2);

  private RoleSwap() {}

  /** Returns once the source follows this cluster and has no redo that this cluster lacks. */
  public static void demoteSource(
      StandbyNode node, SiteClient source, long clusterId, Address ownAddress)
      throws IOException, InterruptedException {
    SiteState before = source.state();
    // Each side marks itself as changing before it reads the other, so at most one proceeds.
    if (before.changing()) {
      throw new IOException("the source is already changing its role; try again");
    }
    if (before.primary()) {
      if (!node.catchUp(CATCH_UP_LIMIT)) {
        throw new IOException(
            "the standby has not caught up with the source: "
                + SiteState.ofStandby(node, true).describe());
      }
      source.send(StandbyVerb.FOLLOW, ownAddress.toString(), RedoHold.name(clusterId));
    } else if (!before.source().equals(ownAddress.toString())) {
      throw new IOException("the source is itself a standby of " + before.source());
    }
    // This cluster streams to the source only from a position that its own log contains.
    source.await(
        state -> state.streaming() && state.receiver().sourceId() == clusterId, DEMOTION_LIMIT);
  }
}
