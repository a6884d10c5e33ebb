package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.store.VolumeOrder;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The volumes and the placement of their chunks. {@link VolumeCreator} creates and grows them. */
public final class VolumeTable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeTable.class);

  private final TreeMap<Long, Volume> byId = new TreeMap<>();
  private final TreeMap<String, Volume> byName = new TreeMap<>();
  private final TreeSet<Long> deleted = new TreeSet<>();
  private final NodeTable nodes;
  private final ReportTable reports;
  private final ChunkHealth health;
  private final CtrlStore store;

  public VolumeTable(NodeTable nodes, ReportTable reports, ChunkHealth health, CtrlStore store) {
    this.nodes = nodes;
    this.reports = reports;
    this.health = health;
    this.store = store;
  }

  public void restore(StoredState state) {
    state.volumes().forEach(info -> add(new Volume(info)));
    state.writerRequests().forEach((id, request) -> byId.get(id).epochRequestId = request);
    for (VolumeOrder order : state.orders()) {
      if (order.kind() == VolumeOrder.Kind.DELETED) {
        deleted.add(order.volume());
      }
    }
    for (StoredChunk chunk : state.chunks()) {
      Volume volume = byId.get(chunk.chunk().volume());
      if (volume == null || volume.chunks.size() != chunk.chunk().index()) {
        throw new IllegalStateException(
            "PolarCtrl's database: chunk " + chunk.chunk() + " has no volume, or follows a gap");
      }
      volume.chunks.add(chunk.nodes());
    }
  }

  /** Null when there is none. */
  public Volume find(long id) {
    return byId.get(id);
  }

  public Iterable<Volume> all() {
    return byId.values();
  }

  public List<VolumeInfo> infos() {
    return byId.values().stream().map(volume -> volume.info).toList();
  }

  /** Null when there is none. */
  public Volume find(String name) {
    return byName.get(name);
  }

  /** The chunks of all volumes, except those still being created. */
  public List<ChunkId> createdChunks() {
    List<ChunkId> created = new ArrayList<>();
    for (Volume volume : byId.values()) {
      for (int index = 0; index < volume.info.chunks(); index++) {
        created.add(new ChunkId(volume.info.id(), index));
      }
    }
    return created;
  }

  /**
   * The created chunks, and the new ones that a loss of half of their nodes has interrupted. A new
   * writer must fence both kinds.
   */
  public List<ChunkId> chunksNeedingMajority(long nowNanos) {
    List<ChunkId> chunks = createdChunks();
    for (Volume volume : byId.values()) {
      for (int index = volume.info.chunks(); index < volume.chunks.size(); index++) {
        ChunkId chunk = new ChunkId(volume.info.id(), index);
        ChunkHealth.Assessment found = assess(chunk, nowNanos);
        long up = found.voters().stream().filter(node -> nodes.up(node, nowNanos)).count();
        if (up > 0 && up * 2 == found.voters().size() && up == found.healthy().size()) {
          chunks.add(chunk);
        }
      }
    }
    return chunks;
  }

  /** A replica that has had no time to report to a new PolarCtrl must not count as missing. */
  public boolean reportIsDue(int node, long nowNanos) {
    return nodes.awaited(node, nowNanos)
        || (nodes.up(node, nowNanos) && !reports.reportedAll(node));
  }

  /** Whether half of a chunk's nodes or more are known to be down. */
  boolean lacksMajority(Volume volume, long nowNanos) {
    Predicate<Integer> mayRun = node -> nodes.up(node, nowNanos) || nodes.awaited(node, nowNanos);
    return volume.chunks.subList(0, volume.info.chunks()).stream()
        .anyMatch(voters -> voters.stream().filter(mayRun).count() * 2 <= voters.size());
  }

  /** Whether the volume's size covers the chunk. Only then is the chunk published and used. */
  boolean created(ChunkId chunk) {
    Volume volume = byId.get(chunk.volume());
    return volume != null && chunk.index() < volume.info.chunks();
  }

  /** Whether the chunk exists or is being created. */
  public boolean has(ChunkId chunk) {
    Volume volume = byId.get(chunk.volume());
    return volume != null && chunk.index() < volume.chunks.size();
  }

  public ChunkHealth.Assessment assess(ChunkId chunk, long nowNanos) {
    Volume volume = byId.get(chunk.volume());
    return health.assess(chunk, volume.chunks.get(chunk.index()), volume.info.replicas(), nowNanos);
  }

  /** The voters in the order of the known placement, newcomers last. */
  public List<Integer> placed(ChunkId chunk, List<Integer> voters) {
    List<Integer> ordered = new ArrayList<>(byId.get(chunk.volume()).chunks.get(chunk.index()));
    ordered.retainAll(voters);
    voters.stream().filter(node -> !ordered.contains(node)).forEach(ordered::add);
    return ordered;
  }

  /** Applies a placement that has already been saved. */
  public void place(ChunkId chunk, List<Integer> voters) {
    byId.get(chunk.volume()).chunks.set(chunk.index(), List.copyOf(voters));
  }

  /**
   * Saves the reported voters if they differ from the stored ones, for whatever reason. Must not be
   * called while the chunk has a plan, which saves them when it ends.
   */
  public void follow(ChunkId chunk) {
    ReportTable.Leader leader = reports.leader(chunk);
    Volume volume = byId.get(chunk.volume());
    if (leader == null || !has(chunk)) {
      return;
    }
    List<Integer> voters = leader.report().voters();
    List<Integer> known = volume.chunks.get(chunk.index());
    if (voters.isEmpty() || (known.containsAll(voters) && voters.containsAll(known))) {
      return;
    }
    List<Integer> now = placed(chunk, voters);
    store.save(new StoreChange().placement(new StoredChunk(chunk, now)));
    place(chunk, now);
    LOG.info("chunk {} is on nodes {} now, not on {}", chunk, now, known);
  }

  /** By node, the total size of its chunks, however little of them is written. */
  public SortedMap<Integer, Long> provisionedBytes() {
    TreeMap<Integer, Long> bytes = new TreeMap<>();
    for (Volume volume : byId.values()) {
      for (List<Integer> chunk : volume.chunks) {
        chunk.forEach(node -> bytes.merge(node, volume.info.chunkBytes(), Long::sum));
      }
    }
    return bytes;
  }

  /** The reported chunks that belong to no volume in the store. */
  public List<ChunkId> unknownChunks() {
    List<ChunkId> unknown = new ArrayList<>();
    for (ChunkId chunk : reports.reported()) {
      if (!byId.containsKey(chunk.volume()) && !deleted(chunk.volume())) {
        unknown.add(chunk);
      }
    }
    return unknown;
  }

  /** Whether the volume with this ID was deleted. The ID is never reused. */
  public boolean deleted(long id) {
    return deleted.contains(id);
  }

  /** Forgets a volume whose deletion has been saved. */
  public void remove(long id) {
    deleted.add(id);
    Volume volume = byId.remove(id);
    if (volume == null) {
      return; // The store did not know it.
    }
    byName.remove(volume.info.name());
    volume.creations.forEach(ControlCalls.Call::cancel);
    for (Volume.Waiter waiter : volume.waiters) {
      waiter.reply().accept(unknown(waiter.requestId(), "'" + volume.info.name() + "' any more"));
    }
  }

  /** An ID that no volume has ever had. */
  long nextId() {
    long newest =
        Math.max(byId.isEmpty() ? 0 : byId.lastKey(), deleted.isEmpty() ? 0 : deleted.last());
    return newest + 1;
  }

  public SortedMap<Integer, Integer> replicasOfNodes() {
    TreeMap<Integer, Integer> counts = new TreeMap<>();
    for (Volume volume : byId.values()) {
      for (List<Integer> chunk : volume.chunks) {
        chunk.forEach(node -> counts.merge(node, 1, Integer::sum));
      }
    }
    return counts;
  }

  public void find(FindVolume request, Consumer<CtrlReply> reply) {
    Volume volume = byName.get(request.name());
    reply.accept(
        volume == null
            ? unknown(request.requestId(), request.name())
            : new VolumeReply(request.requestId(), volume.info));
  }

  public void route(RouteRequest request, Consumer<CtrlReply> reply) {
    Volume volume = byId.get(request.volume());
    if (volume == null) {
      reply.accept(unknown(request.requestId(), "number " + request.volume()));
      return;
    }
    if (request.firstChunk() < 0 || request.count() < 0) {
      reply.accept(new Refusal(request.requestId(), CtrlStatus.INVALID, "" + request));
      return;
    }
    long wanted = (long) request.firstChunk() + Math.min(request.count(), RouteRequest.MAX_COUNT);
    int end = (int) Math.min(wanted, volume.info.chunks());
    List<ChunkRoute> routes = new ArrayList<>();
    for (int chunk = request.firstChunk(); chunk < end; chunk++) {
      routes.add(route(new ChunkId(request.volume(), chunk)));
    }
    reply.accept(new RouteReply(request.requestId(), volume.info, routes));
  }

  /** Lists the stored and the reported members, which differ during a move. */
  ChunkRoute route(ChunkId chunk) {
    return new ChunkRoute(
        chunk.index(), reports.leaderNode(chunk), nodes.members(membersKnown(chunk)));
  }

  /** All possible members: the stored voters and those that the leader reports. */
  List<Integer> membersKnown(ChunkId chunk) {
    List<Integer> members = new ArrayList<>(byId.get(chunk.volume()).chunks.get(chunk.index()));
    ReportTable.Leader leader = reports.leader(chunk);
    if (leader != null) {
      leader.report().voters().stream()
          .filter(node -> !members.contains(node))
          .forEach(members::add);
    }
    return members;
  }

  void add(Volume volume) {
    byId.put(volume.info.id(), volume);
    byName.put(volume.info.name(), volume);
  }

  static Refusal unknown(long requestId, String what) {
    return new Refusal(requestId, CtrlStatus.NOT_FOUND, "there is no volume " + what);
  }
}
