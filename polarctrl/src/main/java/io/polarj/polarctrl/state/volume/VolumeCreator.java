package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.state.placement.Provisioning;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and grows volumes: it places their chunks and has the ChunkServers create the replicas.
 * While a volume's size is below its target, some replicas are missing. Creation resumes after a
 * restart.
 */
public final class VolumeCreator {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeCreator.class);
  private static final int MAX_NAME_CHARACTERS = 64;
  private static final int MAX_CHUNKS = 1 << 20;

  private final VolumeTable volumes;
  private final NodeTable nodes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final Placement placement;
  private final long timeoutNanos;

  public VolumeCreator(
      VolumeTable volumes,
      NodeTable nodes,
      ReportTable reports,
      ControlCalls calls,
      CtrlStore store,
      Placement placement,
      long timeoutNanos) {
    this.volumes = volumes;
    this.nodes = nodes;
    this.reports = reports;
    this.calls = calls;
    this.store = store;
    this.placement = placement;
    this.timeoutNanos = timeoutNanos;
  }

  /** Resumes the creation that a restart interrupted. */
  public void resume(long nowNanos) {
    volumes.all().forEach(volume -> createChunks(volume, nowNanos));
  }

  /** The new chunks that have a leader, but too few members to become part of their volume. */
  public List<ChunkId> chunksLackingReplicas() {
    List<ChunkId> weak = new ArrayList<>();
    for (Volume volume : volumes.all()) {
      for (int index = volume.info.chunks(); index < volume.chunks.size(); index++) {
        ChunkId chunk = new ChunkId(volume.info.id(), index);
        if (reports.leader(chunk) != null && !hasDurableMajority(volume, chunk)) {
          weak.add(chunk);
        }
      }
    }
    return weak;
  }

  /** The chunks whose replicas must not move, because a clone is being created from them. */
  public SortedSet<ChunkId> chunksBeingCloned() {
    TreeSet<ChunkId> cloned = new TreeSet<>();
    for (Volume volume : volumes.all()) {
      for (ControlCalls.Call call : volume.creations) {
        CreateChunk.Origin from = origin(volume.info, call.chunk().index());
        if (from.present() && !call.ended()) {
          cloned.add(from.chunk());
        }
      }
    }
    return cloned;
  }

  /**
   * Whether a majority of the chunk's eventual replicas is on nodes that are not lost. Writes must
   * reach that many. A new chunk may have lost nodes since its creation, and a recreated one starts
   * with a single replica.
   */
  private boolean hasDurableMajority(Volume volume, ChunkId chunk) {
    ReportTable.Leader leader = reports.leader(chunk);
    List<Integer> on = leader == null ? volume.chunks.get(chunk.index()) : leader.report().voters();
    long left = on.stream().filter(node -> !nodes.admin(node).lost()).count();
    return left * 2 > volume.info.replicas() || on.isEmpty();
  }

  private boolean membersChanged(ChunkId chunk) {
    ReportTable.Leader leader = reports.leader(chunk);
    return leader != null && leader.report().configIndex() > 0;
  }

  public void create(CreateVolume request, Consumer<CtrlReply> reply, long nowNanos) {
    String problem = validate(request);
    if (problem != null) {
      reply.accept(new Refusal(request.requestId(), CtrlStatus.INVALID, problem));
      return;
    }
    long target = roundUp(request.sizeBytes(), request.chunkBytes());
    Volume known = volumes.find(request.name());
    if (known == null) {
      List<ChunkId> unknown = volumes.unknownChunks();
      if (!unknown.isEmpty()) {
        reply.accept(
            new Refusal(
                request.requestId(),
                CtrlStatus.NEEDS_RECOVERY,
                "ChunkServers hold "
                    + unknown.size()
                    + " chunks of volumes that this database does not know; rebuild it from them"
                    + " with `polarj ctl recover`"));
        return;
      }
      long id = volumes.nextId();
      VolumeInfo info =
          new VolumeInfo(
              id, request.name(), 0, target, request.chunkBytes(), request.replicas(), 0, "");
      extend(new Volume(info), target, request.requestId(), reply, nowNanos);
    } else if (known.info.chunkBytes() == request.chunkBytes()
        && known.info.replicas() == request.replicas()
        && known.info.targetBytes() == target) {
      answerWhenComplete(known, request.requestId(), reply, nowNanos);
    } else {
      reply.accept(
          new Refusal(
              request.requestId(),
              CtrlStatus.ALREADY_EXISTS,
              "volume '%s' exists already: %d bytes in chunks of %d, with %d replicas"
                  .formatted(
                      request.name(),
                      known.info.targetBytes(),
                      known.info.chunkBytes(),
                      known.info.replicas())));
    }
  }

  public void grow(GrowVolume request, Consumer<CtrlReply> reply, long nowNanos) {
    Volume volume = volumes.find(request.name());
    if (volume == null) {
      reply.accept(VolumeTable.unknown(request.requestId(), request.name()));
      return;
    }
    long chunkBytes = volume.info.chunkBytes();
    if (volume.info.parent() != 0 && volume.info.sizeBytes() == 0) {
      String problem = "volume '" + request.name() + "' is still being cloned; grow it afterwards";
      reply.accept(new Refusal(request.requestId(), CtrlStatus.INVALID, problem));
      return;
    }
    if (request.sizeBytes() <= 0 || request.sizeBytes() / chunkBytes >= MAX_CHUNKS) {
      reply.accept(
          new Refusal(
              request.requestId(), CtrlStatus.INVALID, "size " + request.sizeBytes() + " bytes"));
      return;
    }
    long target = roundUp(request.sizeBytes(), chunkBytes);
    if (target <= volume.info.targetBytes()) {
      answerWhenComplete(volume, request.requestId(), reply, nowNanos);
    } else {
      extend(volume, target, request.requestId(), reply, nowNanos);
    }
  }

  /** Retries failed saves, and refuses the requests that have timed out. */
  public void tick(long nowNanos) {
    for (Volume volume : volumes.all()) {
      cancelUnnecessary(volume, nowNanos);
      completeIfCreated(volume);
      Iterator<Volume.Waiter> waiters = volume.waiters.iterator();
      while (waiters.hasNext()) {
        Volume.Waiter waiter = waiters.next();
        if (nowNanos - waiter.deadlineNanos() >= 0) {
          waiters.remove();
          String left =
              volume.replicasToCreate + " replicas of volume '" + volume.info.name() + "'";
          waiter
              .reply()
              .accept(
                  new Refusal(
                      waiter.requestId(),
                      CtrlStatus.TIMED_OUT,
                      left + " are not created yet" + delay(volume, nowNanos)));
        }
      }
    }
  }

  private String delay(Volume volume, long nowNanos) {
    String problem = problem(volume);
    return (problem.isEmpty() ? "" : ": " + problem) + nodes.obstacles(nowNanos);
  }

  /** Places and creates the chunks up to the target size. The volume may be new. */
  private void extend(
      Volume volume, long target, long requestId, Consumer<CtrlReply> reply, long nowNanos) {
    VolumeInfo info = volume.info;
    int present = volume.chunks.size();
    int wanted = (int) (target / info.chunkBytes()) - present;
    List<List<Integer>> placed;
    try {
      placed =
          placement.place(candidates(info, nowNanos), wanted, info.replicas(), info.chunkBytes());
      checkCount(placed);
    } catch (IllegalArgumentException e) {
      String problem = e.getMessage() + nodes.obstacles(nowNanos);
      reply.accept(new Refusal(requestId, CtrlStatus.NOT_ENOUGH_NODES, problem));
      return;
    }
    List<StoredChunk> stored = new ArrayList<>();
    for (int i = 0; i < placed.size(); i++) {
      stored.add(new StoredChunk(new ChunkId(info.id(), present + i), placed.get(i)));
    }
    VolumeInfo grown = volume.withSize(info.sizeBytes(), target);
    store.saveVolume(grown, stored);
    volume.info = grown;
    volume.chunks.addAll(placed);
    if (volumes.find(info.id()) == null) {
      volumes.add(volume);
    }
    logWarning(volume);
    answerWhenComplete(volume, requestId, reply, nowNanos);
    createChunks(volume, present, nowNanos);
  }

  /** A volume in use grows onto slow disks rather than not at all: a bulk load makes them slow. */
  private List<Placement.Candidate> candidates(VolumeInfo info, long nowNanos) {
    SortedMap<Integer, Long> provisioned = volumes.provisionedBytes();
    List<Placement.Candidate> healthy = nodes.candidates(provisioned, nowNanos);
    return healthy.size() >= info.replicas() || info.sizeBytes() == 0
        ? healthy
        : nodes.healthyOrSlow(provisioned, nowNanos);
  }

  /**
   * A ChunkServer refuses replicas beyond its limit, and the volume would wait indefinitely.
   *
   * @throws IllegalArgumentException if a node would exceed its limit
   */
  private void checkCount(List<List<Integer>> placed) {
    SortedMap<Integer, Integer> replicas = volumes.replicasOfNodes();
    TreeSet<Integer> targets = new TreeSet<>();
    for (List<Integer> chunk : placed) {
      targets.addAll(chunk);
      chunk.forEach(node -> replicas.merge(node, 1, Integer::sum));
    }
    for (int node : targets) {
      if (replicas.get(node) > nodes.maxChunks(node)) {
        throw new IllegalArgumentException(
            "ChunkServer %d would have %d chunks and can hold %d: use larger chunks, or add ChunkServers"
                .formatted(node, replicas.get(node), nodes.maxChunks(node)));
      }
    }
  }

  /**
   * Creates a clone of a snapshot on the nodes that hold the snapshot. Idempotent for the same
   * name. The clone's epochs start above the parent's, so the lock that the parent's writer left in
   * the snapshot does not apply to the clone.
   */
  public void cloneOf(Volume parent, StoredSnapshot snapshot, String name, long nowNanos) {
    Volume known = volumes.find(name);
    VolumeInfo from = parent.info;
    if (known != null) {
      boolean same =
          known.info.parent() == from.id() && known.info.parentSnapshot() == snapshot.number();
      if (!same) {
        throw new RefusedException(
            CtrlStatus.ALREADY_EXISTS,
            "volume '" + name + "' exists and is not a clone of this snapshot");
      }
      return;
    }
    CreateVolume request =
        new CreateVolume(0, name, snapshot.sizeBytes(), from.chunkBytes(), from.replicas());
    String problem = validate(request);
    if (problem != null) {
      throw new RefusedException(CtrlStatus.INVALID, problem);
    }
    VolumeInfo info =
        new VolumeInfo(
            volumes.nextId(),
            name,
            0,
            snapshot.sizeBytes(),
            from.chunkBytes(),
            from.replicas(),
            from.epoch() + 1,
            "",
            0,
            from.id(),
            snapshot.number());
    Volume volume = new Volume(info);
    List<StoredChunk> stored = new ArrayList<>();
    for (int i = 0; i < snapshot.sizeBytes() / from.chunkBytes(); i++) {
      List<Integer> on = List.copyOf(parent.chunks.get(i));
      volume.chunks.add(on);
      stored.add(new StoredChunk(new ChunkId(info.id(), i), on));
    }
    try {
      checkCount(volume.chunks);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(CtrlStatus.NOT_ENOUGH_NODES, e.getMessage());
    }
    store.saveVolume(info, stored);
    volumes.add(volume);
    logWarning(volume);
    createChunks(volume, 0, nowNanos);
  }

  /** Adds a volume that has already been saved. */
  public void add(VolumeInfo info, List<List<Integer>> chunks, long nowNanos, long leaseMillis) {
    Volume volume = new Volume(info);
    volume.chunks.addAll(chunks);
    volume.leaseEndNanos = nowNanos + leaseMillis * 1_000_000;
    volumes.add(volume);
    createChunks(volume, nowNanos);
  }

  private void createChunks(Volume volume, long nowNanos) {
    if (!volume.info.complete()) {
      createChunks(volume, volume.info.chunks(), nowNanos);
    }
  }

  private void createChunks(Volume volume, int first, long nowNanos) {
    int last = volume.chunks.size();
    for (int index = first; index < last; index++) {
      volume.replicasToCreate += volume.chunks.get(index).size();
    }
    for (int index = first; index < last; index++) {
      ChunkId chunk = new ChunkId(volume.info.id(), index);
      volume.chunks.get(index).forEach(node -> createReplica(volume, chunk, node, nowNanos));
    }
  }

  private void createReplica(Volume volume, ChunkId chunk, int node, long nowNanos) {
    VolumeLabel label = new VolumeLabel(volume.info.name(), volume.info.replicas());
    List<GroupMember> members = nodes.members(volume.chunks.get(chunk.index()));
    ControlCalls.Call call =
        new ControlCalls.Call(
            chunk,
            () -> List.of(node),
            node,
            id ->
                new CreateChunk(
                    id,
                    chunk,
                    volume.info.chunkBytes(),
                    volume.info.epoch(),
                    members,
                    label,
                    0,
                    origin(volume.info, chunk.index())),
            done -> created(volume));
    volume.creations.add(call);
    calls.startInBackground(call, nowNanos);
  }

  /** A clone's chunks beyond the end of the snapshot start empty. */
  private CreateChunk.Origin origin(VolumeInfo info, int index) {
    Volume parent = volumes.find(info.parent());
    if (parent == null || info.sizeBytes() > 0) {
      return CreateChunk.Origin.NONE; // It has grown since it was cloned.
    }
    return new CreateChunk.Origin(new ChunkId(info.parent(), index), info.parentSnapshot());
  }

  private void created(Volume volume) {
    volume.replicasToCreate--;
    completeIfCreated(volume);
  }

  /**
   * Cancels the requests to absent nodes for chunks that have a majority without them. Such a chunk
   * is repaired like any other once the volume has it. Also cancels the requests to the first
   * members of a chunk whose members have changed.
   */
  private void cancelUnnecessary(Volume volume, long nowNanos) {
    for (ControlCalls.Call call : volume.creations) {
      if (!call.ended()
          && (isAbsent(volume, call, nowNanos) || membersChanged(call.chunk()))
          && volumes.assess(call.chunk(), nowNanos).changeable()) {
        call.cancel();
        volume.replicasToCreate--;
      }
    }
  }

  /**
   * A clone cannot choose its nodes, so it does not wait for one that is down or has a failed disk.
   * It is then as degraded as its parent.
   */
  private boolean isAbsent(Volume volume, ControlCalls.Call call, long nowNanos) {
    return switch (nodes.state(call.node(), nowNanos)) {
      case UP -> false;
      case LOST -> true;
      case SUSPECT ->
          origin(volume.info, call.chunk().index()).present()
              && !nodes.awaited(call.node(), nowNanos);
    };
  }

  /**
   * Creates a replica on another node for a new chunk that has lost all its nodes. The lost nodes
   * stay members, so the new replica cannot lead until it is told to continue alone. Returns false
   * if no node qualifies.
   */
  public boolean createElsewhere(ChunkId chunk, long nowNanos) {
    Volume volume = volumes.find(chunk.volume());
    List<Integer> lost = volume.chunks.get(chunk.index());
    Placement.Candidate newcomer =
        placement.best(nodes.candidates(volumes.provisionedBytes(), nowNanos), lost, List.of());
    if (newcomer == null || origin(volume.info, chunk.index()).present()) {
      return false; // A clone's chunk needs data that only its parent's nodes have.
    }
    List<Integer> members =
        Stream.concat(Stream.of(newcomer.node()), lost.stream())
            .limit(StorageLimits.MAX_MEMBERS)
            .toList();
    store.save(new StoreChange().placement(new StoredChunk(chunk, members)));
    volumes.place(chunk, members);
    volume.replicasToCreate++;
    createReplica(volume, chunk, newcomer.node(), nowNanos);
    return true;
  }

  private void completeIfCreated(Volume volume) {
    if (volume.replicasToCreate > 0 || volume.info.complete()) {
      return;
    }
    for (int index = volume.info.chunks(); index < volume.chunks.size(); index++) {
      if (!hasDurableMajority(volume, new ChunkId(volume.info.id(), index))) {
        return;
      }
    }
    VolumeInfo complete = volume.withSize(volume.info.targetBytes(), volume.info.targetBytes());
    store.saveVolume(complete);
    volume.info = complete;
    volume.creations.clear();
    for (Volume.Waiter waiter : volume.waiters) {
      waiter.reply().accept(created(waiter.requestId(), volume));
    }
    volume.waiters.clear();
  }

  private void answerWhenComplete(
      Volume volume, long requestId, Consumer<CtrlReply> reply, long nowNanos) {
    if (volume.info.complete()) {
      reply.accept(created(requestId, volume));
      return;
    }
    volume.waiters.removeIf(waiter -> waiter.requestId() == requestId);
    volume.waiters.add(new Volume.Waiter(requestId, nowNanos + timeoutNanos, reply));
  }

  /** What delays the creation of the volume's chunks, or an empty string. */
  public static String problem(Volume volume) {
    return volume.creations.stream()
        .filter(call -> !call.ended())
        .map(ControlCalls.Call::problem)
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }

  private VolumeReply created(long requestId, Volume volume) {
    return new VolumeReply(requestId, volume.info, warning(volume, disks()));
  }

  /** The disks in service, with their provisioned bytes. */
  public List<Placement.Candidate> disks() {
    return nodes.inService(volumes.provisionedBytes());
  }

  /** A warning if one of the volume's disks is overcommitted, or an empty string. */
  public static String warning(Volume volume, List<Placement.Candidate> disks) {
    TreeSet<Integer> on = new TreeSet<>();
    volume.chunks.forEach(on::addAll);
    List<Placement.Candidate> used =
        disks.stream().filter(disk -> on.contains(disk.node())).toList();
    return Provisioning.worst(used).warning(volume.info.name(), volume.info.targetBytes());
  }

  private void logWarning(Volume volume) {
    String warning = warning(volume, disks());
    if (!warning.isEmpty()) {
      LOG.warn("{}", warning);
    }
  }

  private static String validate(CreateVolume request) {
    if (request.name().isBlank() || request.name().length() > MAX_NAME_CHARACTERS) {
      return "a volume's name has 1 to " + MAX_NAME_CHARACTERS + " characters";
    }
    if (request.chunkBytes() <= 0
        || request.chunkBytes() > StorageLimits.MAX_CHUNK_BYTES
        || request.chunkBytes() % StorageLimits.BLOCK_BYTES != 0) {
      return "chunk size " + request.chunkBytes() + " is not a multiple of 64 KiB up to 1 TiB";
    }
    if (request.sizeBytes() <= 0 || request.sizeBytes() / request.chunkBytes() >= MAX_CHUNKS) {
      return "size " + request.sizeBytes() + ": a volume has 1 to " + MAX_CHUNKS + " chunks";
    }
    if (request.replicas() < 1 || request.replicas() > StorageLimits.MAX_MEMBERS) {
      return request.replicas() + " replicas: 1 to " + StorageLimits.MAX_MEMBERS + " are possible";
    }
    return null;
  }

  private static long roundUp(long bytes, long unit) {
    return Math.ceilDiv(bytes, unit) * unit;
  }
}
