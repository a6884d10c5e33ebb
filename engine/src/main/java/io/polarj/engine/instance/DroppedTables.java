package io.polarj.engine.instance;

import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.table.TableRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Closes the tables that a replica's catalog no longer has. DDL does not wait for a standby's
 * statements, so there a table stays open while a snapshot from before its drop exists. The primary
 * keeps the file for as long as that snapshot holds back purge. Used by the apply thread.
 */
final class DroppedTables {
  private final TableRegistry tables;
  private final ReplicaKernel kernel;
  private final LongSupplier oldestSnapshot;

  /** The newest snapshot that may read each table, by table id. */
  private final Map<Long, Long> retained = new HashMap<>();

  private final Set<Long> withoutFile = new HashSet<>();

  DroppedTables(TableRegistry tables, ReplicaKernel kernel, LongSupplier oldestSnapshot) {
    this.tables = tables;
    this.kernel = kernel;
    this.oldestSnapshot = oldestSnapshot;
  }

  /** Call it before the table leaves the catalog: a statement opens its partitions on first use. */
  void retain(StoredTable table, long lastSnapshot) {
    tables.of(table).data().droppedAfter(lastSnapshot);
    retained.put(table.id(), lastSnapshot);
  }

  void fileDropped(long tableId) {
    if (retained.containsKey(tableId)) {
      withoutFile.add(tableId);
    }
  }

  /** The table has left the catalog. */
  void closeUnlessRetained(long tableId) {
    if (!retained.containsKey(tableId)) {
      close(tableId);
    }
  }

  /** Closes the retained tables that no snapshot can read any more. */
  void closeUnused() {
    if (retained.isEmpty()) {
      return;
    }
    long oldest = oldestSnapshot.getAsLong();
    for (long id : Set.copyOf(retained.keySet())) {
      if (withoutFile.remove(id) || oldest > retained.get(id)) {
        retained.remove(id);
        close(id);
      }
    }
  }

  private void close(long tableId) {
    tables.discard(tableId);
    kernel.dropSpace(Math.toIntExact(tableId));
  }
}
