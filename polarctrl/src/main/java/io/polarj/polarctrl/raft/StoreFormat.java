package io.polarj.polarctrl.raft;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.polarctrl.instance.InstanceFormat;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.PlanState;
import io.polarj.polarctrl.store.SnapshotState;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.polarctrl.store.VolumeOrder;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The stored form of a {@link StoreWrite}: a version byte, then counted lists of records. Fields
 * are little-endian and in record order, and enum constants are stored by name.
 */
final class StoreFormat {
  private static final int VERSION = 1;

  /** Appends the instances. Only a write that has any uses it, so release 0.5 reads all others. */
  private static final int WITH_INSTANCES = 2;

  private StoreFormat() {}

  static void write(MessageWriter out, StoreWrite write) {
    StoreChange change = write.change();
    boolean instances = !change.instances().isEmpty() || !change.purgedInstances().isEmpty();
    out.putByte(instances ? WITH_INSTANCES : VERSION);
    putAll(out, change.nodes(), StoreFormat::putNode);
    putAll(out, change.volumes(), StoreFormat::putVolume);
    putAll(out, change.placements(), StoreFormat::putPlacement);
    putAll(out, change.plans(), StoreFormat::putPlan);
    putAll(out, change.snapshots(), StoreFormat::putSnapshot);
    putAll(out, change.removedSnapshots(), StoreFormat::putSnapshot);
    putAll(out, change.deletedVolumes(), MessageWriter::putLong);
    putAll(out, change.ordersDone(), MessageWriter::putLong);
    putAll(
        out,
        change.orders(),
        (_, order) -> out.putLong(order.volume()).putString(order.kind().name()));
    putAll(out, change.orphans(), StoreFormat::putOrphan);
    putAll(out, change.clearedOrphans(), StoreFormat::putOrphan);
    putAll(out, write.newChunks(), StoreFormat::putPlacement);
    putAll(
        out,
        new TreeMap<>(write.writerRequests()).entrySet(),
        (_, request) -> out.putLong(request.getKey()).putLong(request.getValue()));
    putAll(out, write.topologies(), StoreFormat::putTopology);
    putAll(
        out,
        new TreeMap<>(write.logGrants()).entrySet(),
        (_, grant) -> out.putString(grant.getKey()).putString(grant.getValue()));
    if (instances) {
      for (List<InstanceRecord> records : List.of(change.instances(), change.purgedInstances())) {
        putAll(out, records, (_, record) -> out.putString(InstanceFormat.encode(record)));
      }
    }
  }

  static StoreWrite read(MessageReader in) {
    int version = in.getByte();
    if (version != VERSION && version != WITH_INSTANCES) {
      throw new IllegalStateException(
          "the store holds data of format %d, but this release reads format %d; use the newer release"
              .formatted(version, WITH_INSTANCES));
    }
    StoreChange change = new StoreChange();
    all(in, StoreFormat::node).forEach(change::node);
    all(in, StoreFormat::volume).forEach(change::volume);
    all(in, StoreFormat::placement).forEach(change::placement);
    all(in, StoreFormat::plan).forEach(change::plan);
    all(in, StoreFormat::snapshot).forEach(change::snapshot);
    all(in, StoreFormat::snapshot).forEach(change::removed);
    // StoreChange.deleted would add an order that the list of orders already holds.
    change.deletedVolumes().addAll(all(in, MessageReader::getLong));
    all(in, MessageReader::getLong).forEach(change::done);
    all(in, _ -> new VolumeOrder(in.getLong(), VolumeOrder.Kind.valueOf(in.getString())))
        .forEach(change::order);
    all(in, StoreFormat::orphan).forEach(change::orphan);
    all(in, StoreFormat::orphan).forEach(change::cleared);
    List<StoredChunk> newChunks = all(in, StoreFormat::placement);
    Map<Long, Long> requests = new TreeMap<>();
    all(in, _ -> Map.entry(in.getLong(), in.getLong()))
        .forEach(request -> requests.put(request.getKey(), request.getValue()));
    List<Topology> topologies = all(in, StoreFormat::topology);
    Map<String, String> grants = new TreeMap<>();
    all(in, _ -> Map.entry(in.getString(), in.getString()))
        .forEach(grant -> grants.put(grant.getKey(), grant.getValue()));
    if (version == WITH_INSTANCES) {
      all(in, _ -> InstanceFormat.decode(in.getString())).forEach(change::instance);
      all(in, _ -> InstanceFormat.decode(in.getString())).forEach(change::purged);
    }
    return new StoreWrite(change, newChunks, requests, topologies, grants);
  }

  static <T> void putAll(MessageWriter out, Collection<T> items, BiConsumer<MessageWriter, T> put) {
    out.putInt(items.size());
    items.forEach(item -> put.accept(out, item));
  }

  static <T> List<T> all(MessageReader in, Function<MessageReader, T> get) {
    List<T> items = new ArrayList<>();
    for (int left = in.getCount(Integer.BYTES); left > 0; left--) {
      items.add(get.apply(in));
    }
    return items;
  }

  private static void putNode(MessageWriter out, StoredNode node) {
    putAddress(out.putInt(node.node()), node.address());
    out.putString(node.failureDomain()).putString(node.admin().name()).putInt(node.drainTotal());
  }

  private static StoredNode node(MessageReader in) {
    return new StoredNode(
        in.getInt(), address(in), in.getString(), NodeAdmin.valueOf(in.getString()), in.getInt());
  }

  private static void putVolume(MessageWriter out, VolumeInfo volume) {
    out.putLong(volume.id()).putString(volume.name());
    out.putLong(volume.sizeBytes()).putLong(volume.targetBytes()).putLong(volume.chunkBytes());
    out.putInt(volume.replicas()).putLong(volume.epoch()).putString(volume.writer());
    out.putInt(volume.snapshot()).putLong(volume.parent()).putInt(volume.parentSnapshot());
  }

  private static VolumeInfo volume(MessageReader in) {
    return new VolumeInfo(
        in.getLong(),
        in.getString(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getLong(),
        in.getString(),
        in.getInt(),
        in.getLong(),
        in.getInt());
  }

  private static void putPlacement(MessageWriter out, StoredChunk chunk) {
    putChunkId(out, chunk.chunk());
    putAll(out, chunk.nodes(), MessageWriter::putInt);
  }

  private static StoredChunk placement(MessageReader in) {
    return new StoredChunk(chunkId(in), all(in, MessageReader::getInt));
  }

  private static void putPlan(MessageWriter out, StoredPlan plan) {
    putChunkId(out.putLong(plan.id()), plan.chunk());
    out.putString(plan.kind().name()).putInt(plan.source()).putInt(plan.target());
    out.putString(plan.state().name()).putBoolean(plan.cancelled());
    out.putLong(plan.createdMillis()).putLong(plan.endedMillis()).putString(plan.outcome());
  }

  private static StoredPlan plan(MessageReader in) {
    return new StoredPlan(
        in.getLong(),
        chunkId(in),
        PlanKind.valueOf(in.getString()),
        in.getInt(),
        in.getInt(),
        PlanState.valueOf(in.getString()),
        in.getBoolean(),
        in.getLong(),
        in.getLong(),
        in.getString());
  }

  private static void putSnapshot(MessageWriter out, StoredSnapshot snapshot) {
    out.putLong(snapshot.volume()).putInt(snapshot.number()).putString(snapshot.name());
    out.putString(snapshot.state().name()).putLong(snapshot.sizeBytes());
    out.putLong(snapshot.createdMillis()).putInt(snapshot.restoreNumber());
  }

  private static StoredSnapshot snapshot(MessageReader in) {
    return new StoredSnapshot(
        in.getLong(),
        in.getInt(),
        in.getString(),
        SnapshotState.valueOf(in.getString()),
        in.getLong(),
        in.getLong(),
        in.getInt());
  }

  private static void putOrphan(MessageWriter out, OrphanedReplica orphan) {
    putChunkId(out, orphan.chunk());
    out.putInt(orphan.node()).putLong(orphan.upToGeneration());
  }

  private static OrphanedReplica orphan(MessageReader in) {
    return new OrphanedReplica(chunkId(in), in.getInt(), in.getLong());
  }

  private static void putTopology(MessageWriter out, Topology topology) {
    Appointment appointment = topology.appointment();
    out.putString(topology.volume()).putLong(appointment.term()).putString(appointment.node());
    out.putLong(appointment.incarnation()).putLong(appointment.afterEpoch());
    putAll(out, topology.members(), StoreFormat::putMember);
  }

  private static Topology topology(MessageReader in) {
    return new Topology(
        in.getString(),
        new Appointment(in.getLong(), in.getString(), in.getLong(), in.getLong()),
        all(in, StoreFormat::member));
  }

  private static void putMember(MessageWriter out, Member member) {
    out.putString(member.name()).putString(member.phase().name());
    out.putLong(member.incarnation()).putLong(member.pid());
    putAddress(out, member.sqlAddress());
    putAddress(out, member.replicationAddress());
  }

  private static Member member(MessageReader in) {
    return new Member(
        in.getString(),
        Member.Phase.valueOf(in.getString()),
        in.getLong(),
        in.getLong(),
        address(in),
        address(in));
  }

  private static void putChunkId(MessageWriter out, ChunkId chunk) {
    out.putLong(chunk.volume()).putInt(chunk.index());
  }

  private static ChunkId chunkId(MessageReader in) {
    return new ChunkId(in.getLong(), in.getInt());
  }

  private static void putAddress(MessageWriter out, Address address) {
    out.putString(address.host()).putInt(address.port());
  }

  private static Address address(MessageReader in) {
    return new Address(in.getString(), in.getInt());
  }
}
