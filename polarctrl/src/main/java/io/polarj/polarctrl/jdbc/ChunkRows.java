package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.PlanState;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.storage.protocol.ChunkId;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes the tables {@code chunk_replica}, {@code chunk_plan} and {@code
 * leftover_replica}.
 */
record ChunkRows(Sql sql) {
  /** The node in the only row of a chunk whose placement is unknown. */
  private static final int NO_NODE = 0;

  private record Replica(ChunkId chunk, int node) {}

  List<StoredChunk> loadPlacements() throws SQLException {
    Map<ChunkId, List<Integer>> placements = new LinkedHashMap<>();
    for (Replica replica :
        sql.query(
            "SELECT volume, chunk, node FROM chunk_replica ORDER BY volume, chunk, position",
            row -> new Replica(new ChunkId(row.getLong(1), row.getInt(2)), row.getInt(3)))) {
      List<Integer> nodes = placements.computeIfAbsent(replica.chunk(), _ -> new ArrayList<>());
      if (replica.node() != NO_NODE) {
        nodes.add(replica.node());
      }
    }
    return placements.entrySet().stream()
        .map(chunk -> new StoredChunk(chunk.getKey(), chunk.getValue()))
        .toList();
  }

  /** Replaces any chunks that an earlier attempt added although its commit was not acknowledged. */
  void append(List<StoredChunk> chunks) throws SQLException {
    if (!chunks.isEmpty()) {
      ChunkId first = chunks.getFirst().chunk();
      sql.update(
          "DELETE FROM chunk_replica WHERE volume = ? AND chunk >= ?",
          first.volume(),
          first.index());
      insert(chunks);
    }
  }

  void replacePlacement(StoredChunk chunk) throws SQLException {
    ChunkId id = chunk.chunk();
    new VolumeRows(sql).requireNotDeleted(id.volume());
    sql.update("DELETE FROM chunk_replica WHERE volume = ? AND chunk = ?", id.volume(), id.index());
    insert(List.of(chunk));
  }

  private void insert(List<StoredChunk> chunks) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    for (StoredChunk chunk : chunks) {
      List<Integer> nodes = chunk.nodes().isEmpty() ? List.of(NO_NODE) : chunk.nodes();
      for (int i = 0; i < nodes.size(); i++) {
        rows.add(new Object[] {chunk.chunk().volume(), chunk.chunk().index(), i, nodes.get(i)});
      }
    }
    sql.batch("INSERT INTO chunk_replica VALUES (?, ?, ?, ?)", rows);
  }

  /** Deletes the volume's placements and orphaned replicas, but keeps its plans. */
  void deleteVolume(long volume) throws SQLException {
    sql.update("DELETE FROM chunk_replica WHERE volume = ?", volume);
    sql.update("DELETE FROM leftover_replica WHERE volume = ?", volume);
  }

  List<StoredPlan> loadPlans() throws SQLException {
    return sql.query(
        "SELECT id, volume, chunk, kind, source_node, target_node, state, cancelled,"
            + " created_millis, ended_millis, outcome FROM chunk_plan ORDER BY id",
        row ->
            new StoredPlan(
                row.getLong(1),
                new ChunkId(row.getLong(2), row.getInt(3)),
                PlanKind.valueOf(row.getString(4)),
                row.getInt(5),
                row.getInt(6),
                PlanState.valueOf(row.getString(7)),
                row.getInt(8) != 0,
                row.getLong(9),
                row.getLong(10),
                row.getString(11)));
  }

  /** Also prunes old finished plans. The newest one stays, because it determines the next ID. */
  void replacePlan(StoredPlan plan) throws SQLException {
    if (plan.state() == PlanState.OPEN) {
      new VolumeRows(sql).requireNotDeleted(plan.chunk().volume());
    }
    sql.update(
        "DELETE FROM chunk_plan WHERE id = ? OR (id < ? AND state <> 'OPEN')",
        plan.id(),
        plan.id() - CtrlStore.RETAINED_PLANS);
    sql.update(
        "INSERT INTO chunk_plan (id, volume, chunk, kind, source_node, target_node, state,"
            + " cancelled, created_millis, ended_millis, outcome)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        plan.id(),
        plan.chunk().volume(),
        plan.chunk().index(),
        plan.kind().name(),
        plan.source(),
        plan.target(),
        plan.state().name(),
        plan.cancelled() ? 1 : 0,
        plan.createdMillis(),
        plan.endedMillis(),
        plan.truncated().outcome());
  }

  List<OrphanedReplica> loadOrphans() throws SQLException {
    return sql.query(
        "SELECT volume, chunk, node, up_to_generation FROM leftover_replica"
            + " ORDER BY volume, chunk, node",
        row ->
            new OrphanedReplica(
                new ChunkId(row.getLong(1), row.getInt(2)), row.getInt(3), row.getLong(4)));
  }

  void replaceOrphan(OrphanedReplica orphan) throws SQLException {
    deleteOrphan(orphan);
    sql.update(
        "INSERT INTO leftover_replica (volume, chunk, node, up_to_generation) VALUES (?, ?, ?, ?)",
        orphan.chunk().volume(),
        orphan.chunk().index(),
        orphan.node(),
        orphan.upToGeneration());
  }

  void deleteOrphan(OrphanedReplica orphan) throws SQLException {
    sql.update(
        "DELETE FROM leftover_replica WHERE volume = ? AND chunk = ? AND node = ?",
        orphan.chunk().volume(),
        orphan.chunk().index(),
        orphan.node());
  }
}
