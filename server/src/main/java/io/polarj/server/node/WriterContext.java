package io.polarj.server.node;

import io.polarj.backup.repository.KnownStores;
import io.polarj.platform.net.Network;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.replication.shipping.ShippingSettings;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.standby.StandbySetup;

/**
 * What a {@link WriterService} gets from its node.
 *
 * @param access the read-write mount
 * @param stores the external stores, as that mount remembers them
 * @param network its listener receives the replicas' messages, but only while the lease is held
 * @param resign drains the clients and ends the term, which causes a new election
 */
public record WriterContext(
    NodeEnvironment node,
    VolumeAccess access,
    KnownStores stores,
    Network network,
    PrimaryLease lease,
    LocalReplica replica,
    Runnable resign,
    PromotionTimes times) {
  ShippingSettings shipping() {
    return StandbySetup.shipping(node.cluster(), node.settings(), node.primarySqlAddress(), access);
  }
}
