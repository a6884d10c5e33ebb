package io.polarj.engine.instance;

import io.polarj.engine.binlog.PrimaryBinlog;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.table.TableRegistry;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/** Removes the files and dictionary rows that dropped tables and interrupted DDL leave behind. */
@NullMarked
final class UnusedFiles {
  private static final int FILES_PER_REMOVAL = 1024;

  private final Kernel kernel;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;

  UnusedFiles(Kernel kernel, Dictionary dictionary, CatalogCache catalog, TableRegistry tables) {
    this.kernel = kernel;
    this.dictionary = dictionary;
    this.catalog = catalog;
    this.tables = tables;
  }

  /**
   * At startup, before any DDL: completes interrupted drops and removes the remains of interrupted
   * creations.
   */
  void cleanUp(FileSystem fileSystem, PrimaryBinlog binlog) {
    dictionary.finishSchemaDrops();
    dictionary.finishBatch();
    dictionary.publishChanges(catalog, dictionary.version());
    CatalogView view = catalog.view();
    Set<Long> reachable = view.reachableIds();
    for (Dictionary.Dropped dropped : dictionary.dropped()) {
      StoredTable table = view.byId().get(dropped.tableId());
      if (reachable.contains(dropped.tableId())) {
        dictionary.forgetDropped(dropped.tableId(), false);
      } else if (table == null && dropped.lsn() == Dictionary.Dropped.NOT_YET) {
        dictionary.noteDropped(dropped.tableId(), kernel.redo().newestLsn());
      }
    }
    for (StoredTable table : view.byId().values()) {
      if (!reachable.contains(table.id())) {
        dictionary.removeTable(table.id());
      }
    }
    removeOrphans(fileSystem, binlog, view);
    // Publish again, in case a replica missed the record of the last change.
    dictionary.publishChanges(catalog, dictionary.version());
  }

  private void removeOrphans(FileSystem fileSystem, PrimaryBinlog binlog, CatalogView view) {
    Set<Long> known = new HashSet<>(binlog.spaceIds());
    dictionary.dropped().forEach(entry -> known.add(entry.tableId()));
    try {
      for (FileStat file : fileSystem.readdir("/data")) {
        long id = TableDefinitions.tableIdOf(file.name());
        if (id >= Dictionary.FIRST_ID && !view.byId().containsKey(id) && !known.contains(id)) {
          dictionary.skipId(id);
          kernel.spaces().drop(Math.toIntExact(id));
        }
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the data directory cannot be read", e);
    }
  }

  /**
   * Removes the files of dropped tables that no snapshot on any node can need. Snapshots cover only
   * durable redo, so a crash cannot bring back a table whose file is gone.
   */
  void removeDropped(long purgedLsn) {
    dictionary.droppedBelow(purgedLsn).stream()
        .map(Dictionary.Dropped::tableId)
        .filter(id -> !catalog.view().byId().containsKey(id))
        .gather(Gatherers.windowFixed(FILES_PER_REMOVAL))
        .takeWhile(_ -> !kernel.redo().closing())
        .forEach(this::removeFiles);
  }

  private void removeFiles(List<Long> tableIds) {
    tableIds.forEach(tables::discard);
    kernel
        .spaces()
        .dropAll(tableIds.stream().map(Math::toIntExact).filter(kernel.spaces()::exists).toList());
    tableIds.forEach(id -> dictionary.forgetDropped(id, true));
  }
}
