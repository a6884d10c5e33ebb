package io.polarj.engine.lsm;

import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lsm.block.BlockCache;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.IndexCache;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.compaction.CompactionPolicy;
import io.polarj.engine.lsm.compaction.LsmMaintenance;
import io.polarj.engine.lsm.compaction.ShapeStatus;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.Levels;
import io.polarj.engine.lsm.level.Manifest;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.lsm.lock.LeafLocks;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageWatches;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The open LSM trees of a node, and the caches that they share. Thread-safe. */
public final class LsmTrees implements AutoCloseable {
  private final MtrSource mtrs;
  private final TreeLatches latches;
  private final PageWatches watches;
  private final LongAdder tombstonesRead = new LongAdder();
  private final LeafLocks locks;
  private final LsmSizes sizes;
  private final BlockCache cache;
  private final IndexCache indexes;
  private final ColdObjects cold;
  private final LsmMaintenance maintenance;
  private final Map<Long, LsmTree> open = new ConcurrentHashMap<>();

  /** The open trees of each tablespace. */
  private final Map<Integer, Set<Long>> indexIdsBySpace = new ConcurrentHashMap<>();

  /** {@code maintenance} is null on a replica. */
  public LsmTrees(
      MtrSource mtrs,
      TreeLatches latches,
      PageWatches watches,
      LeafLocks locks,
      LsmSizes sizes,
      ColdObjects cold,
      LsmMaintenance maintenance) {
    this.mtrs = mtrs;
    this.latches = latches;
    this.watches = watches;
    this.locks = locks;
    this.cold = cold;
    this.sizes = sizes;
    this.cache = new BlockCache(sizes.blockCacheBytes());
    this.indexes = new IndexCache(sizes.indexCacheBytes());
    this.maintenance = maintenance;
  }

  /** Scales the memtables and the caches. One thread at a time. */
  public void followBufferPool(long poolBytes) {
    if (sizes.follow(poolBytes)) {
      cache.resize(sizes.blockCacheBytes());
      indexes.resize(sizes.indexCacheBytes());
    }
  }

  /** The one object for that tree on this node. */
  public LsmTree open(int spaceId, int rootPageNo, long indexId, RecordFormat format) {
    indexIdsBySpace.computeIfAbsent(spaceId, _ -> ConcurrentHashMap.newKeySet()).add(indexId);
    return open.computeIfAbsent(
        indexId,
        _ ->
            new LsmTree(
                new Levels(location(spaceId, rootPageNo, indexId)), locks, format, maintenance));
  }

  private TreeLocation location(int spaceId, int rootPageNo, long indexId) {
    return new TreeLocation(
        mtrs, latches, watches, tombstonesRead, cache, indexes, cold, spaceId, rootPageNo, indexId);
  }

  /** Throws {@code ColdStoreFailure} unless cold tables can be stored. */
  public void prepareColdStore() {
    cold.prepare();
  }

  /** Forgets the tree of a dropped index or table, once its background work has ended. */
  public void forget(long indexId) {
    LsmTree tree = open.get(indexId);
    if (tree != null) {
      tree.close(); // First: another caller must find the tree and wait too.
      open.remove(indexId, tree);
      Optional.ofNullable(indexIdsBySpace.get(tree.spaceId()))
          .ifPresent(ids -> ids.remove(indexId));
    }
  }

  /** On the primary: closes a tree that no node uses any more, and frees its pages. */
  public void destroy(int spaceId, int rootPageNo, long indexId) {
    forget(indexId);
    maintenance.destroy(location(spaceId, rootPageNo, indexId));
  }

  /** Forgets all trees of a tablespace that is about to be removed. */
  public void forgetSpace(int spaceId) {
    indexIdsBySpace.getOrDefault(spaceId, Set.of()).forEach(this::forget);
    indexIdsBySpace.remove(spaceId);
  }

  /** On a replica: call it for an LSM_SHAPE record, before the applied LSN passes it. */
  public void shapeChanged(byte[] payload) {
    LsmTree tree = open.get(LogicalPayload.field(payload, 0));
    if (tree != null) {
      tree.manifestChanged();
    }
    latches.remove(LogicalPayload.field(payload, 1));
  }

  /** On a replica that may have read pages ahead of its applied LSN: reads all manifests again. */
  public void reload() {
    open.values().forEach(tree -> tree.levels().reload());
  }

  /** Reads the manifest of one of the table's trees, without opening it. */
  public LsmIndexStatus status(ObjectName owner, TableDef table, int rootPageNo, long indexId) {
    return read(
        table,
        rootPageNo,
        indexId,
        shape -> ShapeStatus.of(owner, table, indexId, shape, new CompactionPolicy(sizes)));
  }

  /** Likewise, for the names of the tree's cold objects. */
  public List<String> coldObjects(TableDef table, int rootPageNo, long indexId) {
    return read(table, rootPageNo, indexId, Shape::coldObjects);
  }

  private <T> T read(TableDef table, int rootPageNo, long indexId, Function<Shape, T> reader) {
    LsmTree tree = open.get(indexId);
    if (tree != null) {
      return tree.levels().read(reader);
    }
    TreeLocation location = location(Math.toIntExact(table.id()), rootPageNo, indexId);
    return reader.apply(new Shape(location, new Manifest(location).read(), null));
  }

  /** The values of SHOW STATUS. */
  public Map<String, Long> counters() {
    Map<String, Long> counters = new TreeMap<>(cache.counters());
    counters.putAll(indexes.counters());
    counters.putAll(cold.counters());
    counters.put("Xengine_tombstones_read", tombstonesRead.sum());
    if (maintenance != null) {
      counters.putAll(maintenance.counters());
    }
    return counters;
  }

  /** Ends the requests to the cold store. */
  @Override
  public void close() {
    cold.close();
  }

  /** The cold objects that a tree's manifest lists. Reads no other page. */
  public static List<String> coldObjects(
      MtrSource mtrs, int spaceId, int rootPageNo, long indexId) {
    TreeLocation tree =
        new TreeLocation(
            mtrs,
            new TreeLatches(),
            new PageWatches(),
            new LongAdder(),
            null,
            null,
            null,
            spaceId,
            rootPageNo,
            indexId);
    return new Manifest(tree)
        .read().entries().stream()
            .filter(entry -> entry.state() == ManifestEntry.State.LEVEL_2)
            .map(entry -> ExtentInfo.decode(entry.description()))
            .filter(ExtentInfo::isCold)
            .map(info -> ColdObjects.name(info.object()))
            .toList();
  }
}
