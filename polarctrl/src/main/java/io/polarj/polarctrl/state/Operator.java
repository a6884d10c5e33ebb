package io.polarj.polarctrl.state;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ServiceTable;
import io.polarj.polarctrl.state.repair.ChunkLoss;
import io.polarj.polarctrl.state.repair.MovePlanner;
import io.polarj.polarctrl.state.repair.Mover;
import io.polarj.polarctrl.state.repair.PlanTable;
import io.polarj.polarctrl.state.repair.ReplicaRebuild;
import io.polarj.polarctrl.state.repair.SurvivorMerge;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.InstanceTable;
import io.polarj.polarctrl.state.volume.LogGrants;
import io.polarj.polarctrl.state.volume.Recovery;
import io.polarj.polarctrl.state.volume.SnapshotTable;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeOrders;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.polarctrl.view.RecoveryView;
import io.polarj.polarctrl.view.RedundancyView;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ScrubDisk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queries and commands of operators. Confined to the control plane's loop. A refused command
 * throws {@link RefusedException} and changes nothing.
 */
public final class Operator {
  private static final Logger LOG = LoggerFactory.getLogger(Operator.class);

  /** Skipped after a recovery, because nodes that did not report may hold newer generations. */
  private static final int SKIPPED_GENERATIONS = 10_000;

  /** Skipped after a recovery, because deleted or unreported volumes may have had higher IDs. */
  private static final int SKIPPED_VOLUMES = 1_000;

  private final ControlParts parts;
  private final PlanTable plans;
  private final Mover mover;
  private final MovePlanner planner;
  private final Views views;
  private final SnapshotTable snapshots;
  private final VolumeOrders orders;
  private final VolumeDeletion deletion;
  private final ChunkLoss losses;
  private final SurvivorMerge survivors;
  private final ReplicaRebuild rebuild;
  private final ServiceTable services;
  private final LogGrants logGrants;
  private final InstanceTable instances;

  Operator(
      ControlParts parts,
      PlanTable plans,
      Mover mover,
      MovePlanner planner,
      Views views,
      SnapshotTable snapshots,
      VolumeOrders orders,
      VolumeDeletion deletion,
      ChunkLoss losses,
      SurvivorMerge survivors,
      ServiceTable services,
      LogGrants logGrants,
      InstanceTable instances) {
    this.instances = instances;
    this.services = services;
    this.logGrants = logGrants;
    this.parts = parts;
    this.plans = plans;
    this.mover = mover;
    this.planner = planner;
    this.views = views;
    this.snapshots = snapshots;
    this.orders = orders;
    this.deletion = deletion;
    this.losses = losses;
    this.survivors = survivors;
    this.rebuild = new ReplicaRebuild(parts, plans, planner);
  }

  /** The log nodes and page servers, as they last reported. */
  public List<ServiceStatus> logMembers() {
    return services.status(now()).stream()
        .filter(status -> status.service().kind().isLogMember())
        .toList();
  }

  /** The last reports of the proxies that are running. */
  public List<ServiceInfo> proxies() {
    return services.status("", now()).stream()
        .filter(status -> status.live() && status.service().kind() == ServiceKind.PROXY)
        .map(ServiceStatus::service)
        .toList();
  }

  /** Starts creating a volume. It is complete when its size equals its target. */
  public VolumeView createVolume(String name, long sizeBytes, long chunkBytes, int replicas) {
    instances.requireUnclaimed(name, "choose another name");
    return beginVolume(name, sizeBytes, chunkBytes, replicas);
  }

  VolumeView beginVolume(String name, long sizeBytes, long chunkBytes, int replicas) {
    CreateVolume wanted = new CreateVolume(0, name, sizeBytes, chunkBytes, replicas);
    unlessRefused(reply -> parts.creator().create(wanted, reply, now()));
    return view(name);
  }

  /** Starts growing a volume. It is complete when its size equals its target. */
  public VolumeView growVolume(String name, long sizeBytes) {
    long known = volume(name).info().targetBytes();
    if (sizeBytes < known) {
      throw new RefusedException(
          CtrlStatus.INVALID, "volume '" + name + "' has " + known + " bytes and cannot shrink");
    }
    GrowVolume wanted = new GrowVolume(0, name, sizeBytes);
    unlessRefused(reply -> parts.creator().grow(wanted, reply, now()));
    return view(name);
  }

  /** Throws on an immediate refusal, and does not wait for a later reply. */
  private static void unlessRefused(Consumer<Consumer<CtrlReply>> step) {
    AtomicReference<CtrlReply> immediate = new AtomicReference<>();
    step.accept(immediate::set);
    if (immediate.get() instanceof Refusal refusal) {
      throw new RefusedException(refusal.status(), refusal.message());
    }
  }

  /** Deletes a volume. The ChunkServers free its space in the background. */
  public ClusterView deleteVolume(String name, boolean force) {
    instances.requireUnclaimed(name, "use `polarj instance delete`");
    deletion.delete(volume(name), force, now());
    return cluster();
  }

  /** Starts making a clone independent. It is complete when the volume lists no parent. */
  public VolumeView detach(String name) {
    Volume clone = volume(name);
    if (clone.info().parent() != 0) {
      if (clone.info().sizeBytes() == 0) {
        throw new RefusedException(
            CtrlStatus.INVALID,
            "volume '" + name + "' is still being cloned; detach it afterwards");
      }
      orders.detach(clone);
    }
    return view(name);
  }

  /** Deletes the replicas of a volume that the store does not know. */
  public RecoveryView forget(long volume) {
    deletion.forget(volume);
    return recover(false, Map.of());
  }

  private Volume volume(String name) {
    Volume volume = parts.volumes().find(name);
    if (volume == null) {
      throw new RefusedException(CtrlStatus.NOT_FOUND, "there is no volume '" + name + "'");
    }
    return volume;
  }

  private VolumeView view(String name) {
    return views.volumes(now()).stream()
        .filter(view -> view.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public List<SnapshotView> snapshots(String volume) {
    return snapshots.list(volume);
  }

  /** Starts a snapshot while writes continue. It is complete when its state is READY. */
  public SnapshotView createSnapshot(String volume, String name) {
    return snapshots.create(volume, name, parts.clock().wallMillis(), now());
  }

  /** Starts deleting a snapshot that no clone reads. It is complete when it is no longer listed. */
  public SnapshotView deleteSnapshot(String volume, int number) {
    return snapshots.delete(volume, number, now());
  }

  /**
   * Starts restoring a volume without a writer. It is complete when the snapshot is READY again.
   */
  public SnapshotView restoreSnapshot(String volume, int number) {
    instances.requireUnclaimed(volume, "restore a backup with `polarj instance create --restore`");
    if (!logGrants.of(volume).isEmpty()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "with storage.mode = log, a snapshot has neither the redo nor the pages; use `polarj restore`");
    }
    return snapshots.restore(volume, number, now());
  }

  /** Starts cloning a snapshot. It is complete when the clone's size equals its target. */
  public VolumeView cloneSnapshot(String volume, int number, String name) {
    instances.requireUnclaimed(name, "choose another name");
    return beginClone(volume, number, name);
  }

  VolumeView beginClone(String volume, int number, String name) {
    Volume parent = volume(volume);
    StoredSnapshot snapshot = snapshots.ready(parent, number);
    for (int index = 0; index < parent.info().chunks(); index++) {
      ChunkId chunk = new ChunkId(parent.info().id(), index);
      if (plans.of(chunk) != null) {
        throw new RefusedException(
            CtrlStatus.ALREADY_EXISTS,
            "a replica of chunk " + chunk + " is being moved; clone when that has ended");
      }
    }
    parts.creator().cloneOf(parent, snapshot, name, now());
    return view(name);
  }

  public List<InstanceRecord> instances() {
    return instances.all();
  }

  public ClusterView cluster() {
    return views.cluster(now());
  }

  public RedundancyView redundancy() {
    return views.redundancy(now());
  }

  public boolean storeFailing() {
    return parts.store().failure().isPresent();
  }

  public List<NodeView> nodes() {
    return views.nodes(now());
  }

  public List<VolumeView> volumes() {
    return views.volumes(now());
  }

  /** The chunks of the named volume, or of all volumes if the name is empty. */
  public List<ChunkView> chunks(String volume) {
    return views.chunks(volume.isEmpty() ? null : volume(volume), now());
  }

  /** The open plans, and with {@code all} also the recently finished ones. */
  public List<PlanView> plans(boolean all) {
    return views.plans(all, now());
  }

  /** Moves the node's replicas away, and gives it no new ones. */
  public void decommission(int number) {
    NodeTable.Node node = node(number);
    if (node.stored().admin() == NodeAdmin.DRAINING) {
      return;
    }
    int replicas = parts.volumes().replicasOfNodes().getOrDefault(number, 0);
    save(node.stored().withAdmin(NodeAdmin.DRAINING, replicas));
  }

  /** Returns a decommissioned or lost node to service. */
  public void recommission(int number) {
    NodeTable.Node node = node(number);
    if (node.stored().admin() != NodeAdmin.IN_SERVICE) {
      save(node.stored().withAdmin(NodeAdmin.IN_SERVICE, 0));
    }
  }

  /** Declares the node permanently lost, so that its replicas are rebuilt at once. */
  public void lost(int number, boolean force) {
    NodeTable.Node node = node(number);
    if (!force && parts.nodes().up(number, now())) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "node " + number + " is up; decommission it, or declare it lost with --force");
    }
    if (node.stored().admin() != NodeAdmin.LOST_BY_ORDER) {
      save(node.stored().withAdmin(NodeAdmin.LOST_BY_ORDER, 0));
    }
  }

  /** Makes the node verify all its replicas now. Its metrics show the progress. */
  public void scrub(int number) {
    node(number);
    if (!parts.nodes().responds(number, now())) {
      throw new RefusedException(
          CtrlStatus.INVALID, "node " + number + " does not answer; start its ChunkServer first");
    }
    parts.calls().sendOnce(number, new ScrubDisk(number));
  }

  /** Moves one replica of a chunk. A target of 0 selects the best node. */
  public PlanView move(String chunkText, int source, int target) {
    ChunkId chunk = chunk(chunkText);
    node(source);
    long now = now();
    ChunkHealth.Assessment found = parts.volumes().assess(chunk, now);
    refuseSecondPlan(chunk);
    int to = target;
    if (to == 0 && found.changeable()) {
      to = planner.target(found, source, now);
    }
    if (target != 0) {
      node(target);
    }
    String problem = planner.validate(found, source, to, now);
    if (to == 0 && found.changeable()) {
      problem =
          "no other ChunkServer can take a replica of chunk "
              + chunk
              + parts.nodes().obstacles(now);
    }
    if (problem != null) {
      throw new RefusedException(CtrlStatus.INVALID, problem);
    }
    return views.plan(
        plans.create(chunk, PlanKind.OPERATOR, source, to, false, parts.clock().wallMillis()), now);
  }

  /** Deletes one replica and rebuilds it from the others, which must all be healthy. */
  public PlanView rebuild(String chunkText, int node) {
    ChunkId chunk = chunk(chunkText);
    node(node);
    refuseSecondPlan(chunk);
    return views.plan(rebuild.begin(chunk, node, now()), now());
  }

  private void refuseSecondPlan(ChunkId chunk) {
    PlanTable.Plan other = plans.of(chunk);
    if (other != null) {
      throw new RefusedException(
          CtrlStatus.ALREADY_EXISTS,
          "plan "
              + other.stored().id()
              + " is changing chunk "
              + chunk
              + "; wait for it or cancel it");
    }
  }

  /**
   * Lets every chunk that has lost half of its replicas continue with the others, without losing a
   * write. Returns the chunks without a leader; the caller repeats this until there are none.
   */
  public List<String> mergeSurvivors() {
    return survivors.merge(now()).stream().map(ChunkId::toString).toList();
  }

  /**
   * Lets a chunk that has permanently lost its majority continue with a surviving replica. Writes
   * that only the others held are lost. The caller repeats this until the chunk has a leader.
   */
  public ChunkView acceptLoss(String chunkText) {
    ChunkId chunk = chunk(chunkText);
    losses.accept(chunk, now());
    return views.chunks(parts.volumes().find(chunk.volume()), now()).stream()
        .filter(view -> view.chunk().equals(chunk.toString()))
        .findFirst()
        .orElseThrow();
  }

  /** Undoes a plan, which is possible until its target votes. */
  public PlanView cancel(long id) {
    PlanTable.Plan plan = plans.find(id);
    if (plan == null) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND, "there is no open plan " + id + "; `polarj ctl plans` lists them");
    }
    String problem = mover.cancel(plan, "cancelled by an operator");
    if (problem != null) {
      throw new RefusedException(CtrlStatus.INVALID, problem);
    }
    return views.plan(plan, now());
  }

  /**
   * Rebuilds volumes from the ChunkServers' reports. Without {@code apply}, it only shows the
   * result.
   *
   * @param names by volume ID, for volumes whose replicas store no name
   */
  public RecoveryView recover(boolean apply, Map<Long, String> names) {
    return recover(apply, names, Set.of());
  }

  /**
   * Like {@link #recover(boolean, Map)}, but also accepts incomplete volumes.
   *
   * @param incomplete the IDs of volumes to rebuild although some chunks are in doubt. Those chunks
   *     cannot be read or written until their ChunkServers return.
   */
  public RecoveryView recover(boolean apply, Map<Long, String> names, Set<Long> incomplete) {
    Recovery recovery = new Recovery(parts, names, incomplete, now());
    recovery.analyze();
    if (!apply || recovery.rebuilt().isEmpty()) {
      return recovery.view(false);
    }
    StoreChange change = new StoreChange();
    for (Recovery.Rebuilt volume : recovery.rebuilt()) {
      change.volume(volume.info());
      volume.snapshots().forEach(change::snapshot);
      for (int index = 0; index < volume.chunks().size(); index++) {
        change.placement(
            new StoredChunk(new ChunkId(volume.info().id(), index), volume.chunks().get(index)));
      }
    }
    long newest = recovery.rebuilt().stream().mapToLong(one -> one.info().id()).max().orElseThrow();
    long skipped = newest + SKIPPED_VOLUMES;
    change.deleted(skipped);
    parts.store().save(change);
    parts.volumes().remove(skipped);
    plans.skipTo(
        recovery.newestGeneration() + SKIPPED_GENERATIONS,
        new ChunkId(newest, 0),
        parts.clock().wallMillis());
    for (Recovery.Rebuilt volume : recovery.rebuilt()) {
      VolumeInfo info = volume.info();
      parts.creator().add(info, volume.chunks(), now(), parts.settings().writerLeaseMillis());
      volume.snapshots().forEach(snapshot -> snapshots.add(snapshot, now()));
      LOG.info("volume '{}' is rebuilt with {} chunks", info.name(), volume.chunks().size());
    }
    return recovery.view(true);
  }

  private NodeTable.Node node(int number) {
    NodeTable.Node node = parts.nodes().find(number);
    if (node == null) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND, "there is no node " + number + "; `polarj ctl nodes` lists them");
    }
    return node;
  }

  private ChunkId chunk(String text) {
    int dot = text.indexOf('.');
    ChunkId chunk = null;
    try {
      if (dot > 0) {
        chunk =
            new ChunkId(
                Long.parseLong(text.substring(0, dot)), Integer.parseInt(text.substring(dot + 1)));
      }
    } catch (IllegalArgumentException e) {
      LOG.debug("not a chunk: {}", text, e);
    }
    if (chunk == null || !parts.volumes().has(chunk)) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          "there is no chunk '"
              + text
              + "'; a chunk ID has the form VOLUME.NUMBER, as `polarj ctl"
              + " chunks` lists them");
    }
    return chunk;
  }

  private void save(StoredNode changed) {
    parts.store().saveNode(changed);
    NodeState before = parts.nodes().state(changed.node(), now());
    parts.nodes().saved(changed);
    LOG.info("node {} ({}) is {} now", changed.node(), before, changed.admin());
  }

  private long now() {
    return parts.clock().nanoTime();
  }
}
