package io.polarj.engine.instance;

import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.table.Definitions;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes how the tables of a catalog are stored, on a primary or a replica. It takes no lock, so
 * it leaves out a table or an index that is dropped meanwhile.
 */
record StorageReports(CatalogView catalog, Definitions definitions) {
  /** A table that has rows, and the table whose name it goes by: itself or the partitioned one. */
  private record Part(ObjectName owner, StoredTable table) {}

  private List<Part> parts() {
    return catalog.byId().values().stream()
        .filter(table -> PartitionName.of(table.def()) == null)
        .sorted(Comparator.comparing(table -> ObjectName.of(table.def())))
        .flatMap(this::partsOf)
        .toList();
  }

  private Stream<Part> partsOf(StoredTable owner) {
    List<Long> ids =
        Partitioning.of(owner.def()) == null
            ? List.of(owner.id())
            : Partitioning.tableIds(owner.def());
    return ids.stream()
        .map(catalog.byId()::get)
        .filter(Objects::nonNull)
        .map(table -> new Part(ObjectName.of(owner.def()), table));
  }

  List<LsmIndexStatus> lsmIndexes(LsmTrees trees) {
    return parts().stream()
        .flatMap(part ->
            ofLsmIndexes(
                part.table,
                index ->
                    trees.status(
                        part.owner, part.table.def(), index.rootPageNo(), index.indexId())))
        .toList();
  }

  /** Goes by table id, which no rename or exchange changes. */
  List<String> coldObjects(LsmTrees trees) {
    return catalog.byId().values().stream()
        .flatMap(table ->
            ofLsmIndexes(
                table,
                index -> trees.coldObjects(table.def(), index.rootPageNo(), index.indexId())))
        .flatMap(List::stream)
        .toList();
  }

  private <T> Stream<T> ofLsmIndexes(
      StoredTable table, Function<StoredTable.StoredIndex, T> report) {
    List<T> reports = new ArrayList<>();
    if (IndexStructure.of(table.def()) == IndexStructure.LSM) {
      for (StoredTable.StoredIndex index : table.indexes()) {
        try {
          reports.add(report.apply(index));
        } catch (EngineException e) {
          if (definitions.has(table.id(), index.indexId())) {
            throw e;
          }
        }
      }
    }
    return reports.stream();
  }

  List<TableFile> files(FileSystem fileSystem) {
    Map<Long, FileStat> files = new HashMap<>();
    try {
      fileSystem
          .readdir("/data")
          .forEach(file -> files.put(TableDefinitions.tableIdOf(file.name()), file));
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the data directory cannot be read", e);
    }
    List<TableFile> found = new ArrayList<>();
    for (Part part : parts()) {
      FileStat file = files.get(part.table.id());
      if (file != null) {
        found.add(
            new TableFile(
                part.table.id(),
                part.owner,
                PartitionName.of(part.table.def()),
                Tablespaces.path(part.table.spaceId()),
                file.size(),
                file.allocatedBytes()));
      }
    }
    return found;
  }
}
