package io.polarj.polarctrl.store;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A store in memory: the state of the built-in store, and the surviving disk in simulations. It is
 * deterministic, and validates a change before it applies any part of it.
 */
public final class MemoryCtrlStore implements CtrlStore {
  private final TreeMap<Integer, StoredNode> nodes = new TreeMap<>();
  private final TreeMap<Long, VolumeInfo> volumes = new TreeMap<>();
  private final TreeMap<ChunkId, StoredChunk> chunks = new TreeMap<>();
  private final TreeMap<Long, StoredPlan> plans = new TreeMap<>();
  private final TreeMap<ChunkId, TreeMap<Integer, OrphanedReplica>> orphans = new TreeMap<>();

  private final TreeMap<String, StoredSnapshot> snapshots = new TreeMap<>();
  private final TreeMap<Long, VolumeOrder> orders = new TreeMap<>();
  private final TreeMap<Long, Long> writerRequests = new TreeMap<>();
  private final TreeMap<String, Topology> topologies = new TreeMap<>();
  private final TreeMap<String, String> logGrants = new TreeMap<>();
  private final TreeMap<String, InstanceRecord> instances = new TreeMap<>();

  @Override
  public StoredState load() {
    List<OrphanedReplica> allOrphans = new ArrayList<>();
    orphans.values().forEach(ofChunk -> allOrphans.addAll(ofChunk.values()));
    return new StoredState(
        new ArrayList<>(nodes.values()),
        new ArrayList<>(volumes.values()),
        new ArrayList<>(chunks.values()),
        new ArrayList<>(plans.values()),
        allOrphans,
        new ArrayList<>(snapshots.values()),
        new ArrayList<>(orders.values()),
        writerRequests);
  }

  @Override
  public void saveNode(StoredNode node) {
    nodes.put(node.node(), node);
  }

  @Override
  public void saveVolume(VolumeInfo volume) {
    save(new StoreChange().volume(volume));
  }

  @Override
  public void saveWriter(VolumeInfo volume, long request) {
    saveVolume(volume);
    writerRequests.put(volume.id(), request);
  }

  @Override
  public void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks) {
    if (newChunks.stream().map(StoredChunk::chunk).distinct().count() < newChunks.size()) {
      throw new StoreException("a new chunk of volume " + volume.name() + " is listed twice", null);
    }
    saveVolume(volume);
    if (!newChunks.isEmpty()) {
      // An earlier attempt with an unknown outcome may have added more chunks.
      ChunkId first = newChunks.getFirst().chunk();
      chunks.tailMap(first).keySet().removeIf(chunk -> chunk.volume() == first.volume());
    }
    newChunks.forEach(chunk -> chunks.put(chunk.chunk(), chunk));
  }

  @Override
  public void save(StoreChange change) {
    validate(change);
    change.nodes().forEach(this::saveNode);
    change.volumes().forEach(volume -> volumes.put(volume.id(), volume));
    change.placements().forEach(chunk -> chunks.put(chunk.chunk(), chunk));
    change.plans().forEach(plan -> plans.put(plan.id(), plan.truncated()));
    if (!change.plans().isEmpty()) {
      plans
          .headMap(plans.lastKey() - RETAINED_PLANS)
          .values()
          .removeIf(plan -> plan.state() != PlanState.OPEN);
    }
    change.snapshots().forEach(snapshot -> snapshots.put(key(snapshot), snapshot));
    change.removedSnapshots().forEach(snapshot -> snapshots.remove(key(snapshot)));
    for (long volume : change.deletedVolumes()) {
      volumes.remove(volume);
      writerRequests.remove(volume);
      chunks.keySet().removeIf(chunk -> chunk.volume() == volume);
      orphans.keySet().removeIf(chunk -> chunk.volume() == volume);
      snapshots.values().removeIf(snapshot -> snapshot.volume() == volume);
    }
    change.instances().forEach(record -> instances.put(record.name(), record));
    for (InstanceRecord record : change.purgedInstances()) {
      instances.remove(record.name());
      topologies.remove(record.scope());
    }
    change.ordersDone().forEach(orders::remove);
    change.orders().forEach(order -> orders.put(order.volume(), order));
    for (OrphanedReplica orphan : change.orphans()) {
      orphans.computeIfAbsent(orphan.chunk(), chunk -> new TreeMap<>()).put(orphan.node(), orphan);
    }
    for (OrphanedReplica orphan : change.clearedOrphans()) {
      TreeMap<Integer, OrphanedReplica> ofChunk = orphans.get(orphan.chunk());
      if (ofChunk != null) {
        ofChunk.remove(orphan.node());
        if (ofChunk.isEmpty()) {
          orphans.remove(orphan.chunk());
        }
      }
    }
  }

  private void validate(StoreChange change) {
    change.volumes().forEach(volume -> requireNotDeleted(volume.id()));
    change.placements().forEach(chunk -> requireNotDeleted(chunk.chunk().volume()));
    change.plans().stream()
        .filter(plan -> plan.state() == PlanState.OPEN)
        .forEach(plan -> requireNotDeleted(plan.chunk().volume()));
    change.orders().stream()
        .filter(order -> order.kind() != VolumeOrder.Kind.DELETED)
        .forEach(order -> requireNotDeleted(order.volume()));
  }

  private void requireNotDeleted(long volume) {
    VolumeOrder order = orders.get(volume);
    if (order != null && order.kind() == VolumeOrder.Kind.DELETED) {
      throw StoreException.volumeDeleted(volume);
    }
  }

  @Override
  public List<Topology> loadTopologies() {
    return List.copyOf(topologies.values());
  }

  @Override
  public void saveTopology(Topology topology) {
    topologies.put(topology.volume(), topology);
  }

  @Override
  public Map<String, String> loadLogGrants() {
    return new TreeMap<>(logGrants);
  }

  @Override
  public void saveLogGrant(String volume, String grant) {
    logGrants.put(volume, grant);
  }

  @Override
  public List<InstanceRecord> loadInstances() {
    return List.copyOf(instances.values());
  }

  private static String key(StoredSnapshot snapshot) {
    return "%019d.%010d".formatted(snapshot.volume(), snapshot.number());
  }

  /** No other instance can open this store. */
  @Override
  public String successor() {
    return null;
  }

  @Override
  public boolean ended() {
    return false;
  }

  @Override
  public boolean current() {
    return true;
  }

  @Override
  public void close() {}
}
