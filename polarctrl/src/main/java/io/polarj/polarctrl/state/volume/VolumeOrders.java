package io.polarj.polarctrl.state.volume;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.VolumeOrder;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.StorageMessage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the replicas of deleted volumes, and detaches clones from their parents. The remaining
 * work is derived from the reports each time. That covers outages, lost messages and restarts of
 * PolarCtrl.
 */
public final class VolumeOrders {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeOrders.class);
  private static final long CHECK_INTERVAL_NANOS = 1_000_000_000L;

  /** The maximum number of requests per check. */
  private static final int MAX_REQUESTS = 256;

  private final VolumeTable volumes;
  private final NodeTable nodes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeSet<Long> detaching = new TreeSet<>();
  private long checkedNanos;
  private boolean checked;

  public VolumeOrders(ControlParts parts, BiConsumer<Address, StorageMessage> send) {
    this.volumes = parts.volumes();
    this.nodes = parts.nodes();
    this.reports = parts.reports();
    this.calls = parts.calls();
    this.store = parts.store();
    this.send = send;
  }

  public void restore(List<VolumeOrder> orders) {
    for (VolumeOrder order : orders) {
      if (order.kind() == VolumeOrder.Kind.DETACHING) {
        detaching.add(order.volume());
      }
    }
  }

  /** Starts making the clone independent, after which its parent can be deleted. */
  public void detach(Volume clone) {
    long id = clone.info.id();
    if (detaching.add(id)) {
      store.save(new StoreChange().order(new VolumeOrder(id, VolumeOrder.Kind.DETACHING)));
    }
  }

  /** Forgets the order of a deleted volume. */
  public void forget(long volume) {
    detaching.remove(volume);
  }

  /** Replicas of deleted volumes that are still reported, by node. */
  public SortedMap<Integer, Integer> toDelete() {
    TreeMap<Integer, Integer> left = new TreeMap<>();
    for (ChunkId chunk : reports.reported()) {
      if (volumes.deleted(chunk.volume())) {
        reports.replicas(chunk).keySet().forEach(node -> left.merge(node, 1, Integer::sum));
      }
    }
    return left;
  }

  /** The number of the volume's replicas that still read from its parent. */
  public int attached(Volume volume) {
    int attached = 0;
    for (int index = 0; index < volume.chunks.size(); index++) {
      for (ReportTable.Replica replica :
          reports.replicas(new ChunkId(volume.info.id(), index)).values()) {
        attached += replica.report().snapshots().origin().present() ? 1 : 0;
      }
    }
    return attached;
  }

  public void tick(long nowNanos) {
    if (checked && nowNanos - checkedNanos < CHECK_INTERVAL_NANOS) {
      return;
    }
    checked = true;
    checkedNanos = nowNanos;
    if (detaching.isEmpty() && reports.volumes().stream().noneMatch(volumes::deleted)) {
      return;
    }
    int budget = MAX_REQUESTS;
    for (ChunkId chunk : reports.reported()) {
      boolean gone = volumes.deleted(chunk.volume());
      if (!gone && !detaching.contains(chunk.volume())) {
        continue;
      }
      for (var replica : reports.replicas(chunk).entrySet()) {
        int node = replica.getKey();
        boolean reads = replica.getValue().report().snapshots().origin().present();
        if (budget > 0 && (gone || reads) && nodes.up(node, nowNanos)) {
          budget--;
          long id = calls.newId();
          send.accept(
              nodes.address(node),
              gone ? new DeleteChunk(id, chunk, Long.MAX_VALUE) : new DetachChunk(id, chunk));
        }
      }
    }
    for (long id : List.copyOf(detaching)) {
      Volume volume = volumes.find(id);
      if (volume != null && detached(volume)) {
        VolumeInfo free = volume.withoutParent();
        store.save(new StoreChange().volume(free).done(id));
        volume.info = free;
        detaching.remove(id);
        LOG.info("volume '{}' no longer depends on its parent", free.name());
      }
    }
  }

  /** Whether every voter is known and reports, and none of them reads from the parent. */
  private boolean detached(Volume volume) {
    for (int index = 0; index < volume.chunks.size(); index++) {
      ChunkId chunk = new ChunkId(volume.info.id(), index);
      List<Integer> members = volumes.membersKnown(chunk);
      if (members.isEmpty()
          || members.stream().anyMatch(node -> reports.replica(chunk, node) == null)) {
        return false;
      }
    }
    return volume.info.complete() && attached(volume) == 0;
  }
}
