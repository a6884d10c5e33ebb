package io.polarj.polarctrl.store;

import io.polarj.polarctrl.protocol.VolumeInfo;
import java.util.List;
import java.util.Map;

/**
 * The content of the store. It includes only the newest finished plans.
 *
 * @param writerRequests by volume, the request for which its epoch was raised
 */
public record StoredState(
    List<StoredNode> nodes,
    List<VolumeInfo> volumes,
    List<StoredChunk> chunks,
    List<StoredPlan> plans,
    List<OrphanedReplica> orphans,
    List<StoredSnapshot> snapshots,
    List<VolumeOrder> orders,
    Map<Long, Long> writerRequests) {
  public StoredState {
    nodes = List.copyOf(nodes);
    volumes = List.copyOf(volumes);
    chunks = List.copyOf(chunks);
    plans = List.copyOf(plans);
    orphans = List.copyOf(orphans);
    snapshots = List.copyOf(snapshots);
    orders = List.copyOf(orders);
    writerRequests = Map.copyOf(writerRequests);
  }
}
