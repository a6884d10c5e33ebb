package io.polarj.polarctrl.raft;

import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.topology.Topology;
import java.util.List;
import java.util.Map;

/**
 * One call of a {@link CtrlStore}, as a log entry carries it. A snapshot or an import is the write
 * that turns an empty store into a copy of the original.
 *
 * @param newChunks if not empty, they are appended to the only volume of the change
 * @param writerRequests by the ID of a volume in the change
 */
record StoreWrite(
    StoreChange change,
    List<StoredChunk> newChunks,
    Map<Long, Long> writerRequests,
    List<Topology> topologies,
    Map<String, String> logGrants) {
  StoreWrite(
      StoreChange change,
      List<StoredChunk> newChunks,
      Map<Long, Long> writerRequests,
      List<Topology> topologies) {
    this(change, newChunks, writerRequests, topologies, Map.of());
  }

  static StoreWrite of(StoreChange change) {
    return new StoreWrite(change, List.of(), Map.of(), List.of());
  }

  static StoreWrite copyOf(CtrlStore store) {
    StoredState state = store.load();
    StoreChange change = new StoreChange();
    state.nodes().forEach(change::node);
    state.volumes().forEach(change::volume);
    state.chunks().forEach(change::placement);
    state.plans().forEach(change::plan);
    state.orphans().forEach(change::orphan);
    state.snapshots().forEach(change::snapshot);
    state.orders().forEach(change::order);
    store.loadInstances().forEach(change::instance);
    return new StoreWrite(
        change, List.of(), state.writerRequests(), store.loadTopologies(), store.loadLogGrants());
  }

  /** Only the first step can be rejected, so the write is atomic. */
  void applyTo(CtrlStore store) {
    if (newChunks.isEmpty()) {
      store.save(change);
    } else {
      store.saveVolume(change.volumes().getFirst(), newChunks);
    }
    change.volumes().stream()
        .filter(volume -> writerRequests.containsKey(volume.id()))
        .forEach(volume -> store.saveWriter(volume, writerRequests.get(volume.id())));
    topologies.forEach(store::saveTopology);
    logGrants.forEach(store::saveLogGrant);
  }
}
