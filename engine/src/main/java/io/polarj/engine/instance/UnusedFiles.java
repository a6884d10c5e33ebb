package io.polarj.engine.instance;

import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.table.TableRegistry;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Removes the files and dictionary rows that dropped tables and interrupted DDL leave behind. */
@NullMarked
final class UnusedFiles {
  private static final int FILES_PER_REMOVAL = 1024;

  private final Kernel kernel;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;

  /** The search for files without an owner, until it has run. */
  private @Nullable Runnable orphanSearch;

  UnusedFiles(Kernel kernel, Dictionary dictionary, CatalogCache catalog, TableRegistry tables) {
    this.kernel = kernel;
    this.dictionary = dictionary;
    this.catalog = catalog;
    this.tables = tables;
  }

  /**
   * At startup, before any DDL: completes interrupted drops and removes the remains of interrupted
   * creations, apart from {@linkplain #removeOrphans their files}. {@code otherFiles} belong to no
   * table, and stay.
   */
  synchronized void cleanUp(FileSystem fileSystem, Stream<Long> otherFiles) {
    dictionary.finishSchemaDrops();
    dictionary.finishBatch();
    catalog.publishChanges(dictionary.version());
    Set<Long> unreachable = catalog.loaded().unreachableIds();
    for (Dictionary.Dropped dropped : dictionary.dropped()) {
      StoredTable table = catalog.stored(dropped.tableId());
      if (table != null && !unreachable.contains(table.id())) {
        dictionary.forgetDropped(dropped.tableId(), false);
      } else if (table == null && dropped.lsn() == Dictionary.Dropped.NOT_YET) {
        dictionary.noteDropped(dropped.tableId(), kernel.redo().newestLsn());
      }
    }
    unreachable.forEach(dictionary::removeTable);
    Set<Long> others = otherFiles.collect(Collectors.toCollection(HashSet::new));
    dictionary.dropped().forEach(entry -> others.add(entry.tableId()));
    orphanSearch = () -> removeUnknown(fileSystem, catalog.complete(), others);
    dictionary.beforeChange(this::removeOrphans);
    // Publish again, in case a replica missed the record of the last change.
    catalog.publishChanges(dictionary.version());
  }

  /**
   * Removes the files that had no owner at the start, unless that is done. It reads all tables and
   * lists all files, so a start leaves it to purge or to the first change of a table.
   */
  synchronized void removeOrphans() {
    if (orphanSearch != null) {
      SpaceReserve.use(orphanSearch);
      orphanSearch = null;
    }
  }

  private void removeUnknown(FileSystem fileSystem, CatalogView view, Set<Long> others) {
    try {
      for (FileStat file : fileSystem.readdir("/data")) {
        long id = TableDefinitions.tableIdOf(file.name());
        if (id >= Dictionary.FIRST_ID && !view.byId().containsKey(id) && !others.contains(id)) {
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
        .filter(id -> catalog.stored(id) == null)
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
