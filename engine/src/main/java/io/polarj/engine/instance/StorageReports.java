package io.polarj.engine.instance;

import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableFile;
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
import java.util.Optional;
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
    List<LsmIndexStatus> found = new ArrayList<>();
    for (Part part : parts()) {
      if (IndexStructure.of(part.table.def()) == IndexStructure.LSM) {
        part.table.indexes().forEach(index -> lsmIndex(trees, part, index).ifPresent(found::add));
      }
    }
    return found;
  }

  private Optional<LsmIndexStatus> lsmIndex(
      LsmTrees trees, Part part, StoredTable.StoredIndex index) {
    try {
      return Optional.of(
          trees.status(part.owner, part.table.def(), index.rootPageNo(), index.indexId()));
    } catch (EngineException e) {
      if (definitions.has(part.table.id(), index.indexId())) {
        throw e;
      }
      return Optional.empty();
    }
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
                file.size(),
                file.allocatedBytes()));
      }
    }
    return found;
  }
}
