package io.polarj.replication.shipping;

import io.polarj.platform.net.Address;

/**
 * A cluster's settings as a source and as a standby.
 *
 * @param clusterId identifies this cluster to the other side
 * @param address of this cluster's SQL listener
 * @param synchronous whether commits wait for the standby; either side can ask for it
 * @param maxHeldBytes the maximum redo before the checkpoint that is kept for a standby
 */
public record ShippingSettings(
    long clusterId, Address address, boolean synchronous, long maxHeldBytes) {}
