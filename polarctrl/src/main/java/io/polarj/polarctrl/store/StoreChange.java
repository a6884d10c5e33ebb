package io.polarj.polarctrl.store;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.util.ArrayList;
import java.util.List;

/** The changes of one transaction. Every entry inserts or replaces. */
public final class StoreChange {
  private final List<StoredNode> nodes = new ArrayList<>();
  private final List<VolumeInfo> volumes = new ArrayList<>();
  private final List<StoredChunk> placements = new ArrayList<>();
  private final List<StoredPlan> plans = new ArrayList<>();
  private final List<OrphanedReplica> orphans = new ArrayList<>();
  private final List<OrphanedReplica> cleared = new ArrayList<>();
  private final List<StoredSnapshot> snapshots = new ArrayList<>();
  private final List<StoredSnapshot> removed = new ArrayList<>();
  private final List<VolumeOrder> orders = new ArrayList<>();
  private final List<Long> done = new ArrayList<>();
  private final List<Long> deleted = new ArrayList<>();
  private final List<InstanceRecord> instances = new ArrayList<>();
  private final List<InstanceRecord> purged = new ArrayList<>();

  public StoreChange node(StoredNode node) {
    nodes.add(node);
    return this;
  }

  public StoreChange volume(VolumeInfo volume) {
    volumes.add(volume);
    return this;
  }

  /** Sets the chunk's voters. */
  public StoreChange placement(StoredChunk chunk) {
    placements.add(chunk);
    return this;
  }

  public StoreChange plan(StoredPlan plan) {
    plans.add(plan);
    return this;
  }

  public StoreChange orphan(OrphanedReplica orphan) {
    orphans.add(orphan);
    return this;
  }

  /** Removes the record of an orphaned replica. */
  public StoreChange cleared(OrphanedReplica orphan) {
    cleared.add(orphan);
    return this;
  }

  public StoreChange snapshot(StoredSnapshot snapshot) {
    snapshots.add(snapshot);
    return this;
  }

  /** Removes a snapshot. */
  public StoreChange removed(StoredSnapshot snapshot) {
    removed.add(snapshot);
    return this;
  }

  public StoreChange order(VolumeOrder order) {
    orders.add(order);
    return this;
  }

  /** Removes the volume's completed order. */
  public StoreChange done(long volume) {
    done.add(volume);
    return this;
  }

  /** Removes all records of the volume, and leaves an order to delete its replicas. */
  public StoreChange deleted(long volume) {
    deleted.add(volume);
    return order(new VolumeOrder(volume, VolumeOrder.Kind.DELETED));
  }

  public StoreChange instance(InstanceRecord record) {
    instances.add(record);
    return this;
  }

  /** Removes the record of an instance, and the topology of its nodes. */
  public StoreChange purged(InstanceRecord record) {
    purged.add(record);
    return this;
  }

  public List<InstanceRecord> instances() {
    return instances;
  }

  public List<InstanceRecord> purgedInstances() {
    return purged;
  }

  public List<VolumeOrder> orders() {
    return orders;
  }

  public List<Long> ordersDone() {
    return done;
  }

  public List<Long> deletedVolumes() {
    return deleted;
  }

  public List<StoredSnapshot> snapshots() {
    return snapshots;
  }

  public List<StoredSnapshot> removedSnapshots() {
    return removed;
  }

  public List<StoredNode> nodes() {
    return nodes;
  }

  public List<VolumeInfo> volumes() {
    return volumes;
  }

  public List<StoredChunk> placements() {
    return placements;
  }

  public List<StoredPlan> plans() {
    return plans;
  }

  public List<OrphanedReplica> orphans() {
    return orphans;
  }

  public List<OrphanedReplica> clearedOrphans() {
    return cleared;
  }
}
