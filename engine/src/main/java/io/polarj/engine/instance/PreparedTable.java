package io.polarj.engine.instance;

import io.polarj.engine.api.TableChange;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.LeafFloors;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.partition.PartitionedContents;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Everything that one {@link TableChange} stores: the table's own {@link PreparedChange}, one for
 * each leaf that it keeps and changes, and the hidden tables of its new leaves. Used by one thread.
 */
final class PreparedTable {
  private final PrimaryDdl ddl;
  private final Kernel kernel;
  private final TableRegistry tables;
  private final CatalogCache catalog;
  private final TableChange change;
  private final StoredTable old;
  private final Partitioning partitioning;
  private final PreparedChange own;

  /** Whether the table neither was nor will be partitioned. */
  private final boolean plain;

  /** By the leaf's position. */
  private final Map<Integer, PreparedChange> changedLeaves = new TreeMap<>();

  private final Map<Integer, StoredTable> newLeaves = new TreeMap<>();

  /** The ids of the leaves that the new definition omits. */
  private final Set<Long> droppedLeaves;

  /** The empty table that lists those leaves in the recycle bin; null if they are deleted. */
  private StoredTable binEntry;

  PreparedTable(
      PrimaryDdl ddl,
      Kernel kernel,
      TableRegistry tables,
      CatalogCache catalog,
      TableChange change,
      StoredTable old) {
    this.ddl = ddl;
    this.kernel = kernel;
    this.tables = tables;
    this.catalog = catalog;
    this.change = change;
    this.old = old;
    partitioning = Partitioning.of(change.definition());
    boolean wasPartitioned = Partitioning.of(old.def()) != null;
    plain = !wasPartitioned && partitioning == null;
    if (!plain && !(wasPartitioned && partitioning != null) && change.conversion() == null) {
      throw new IllegalArgumentException("adding or removing partitioning needs a conversion");
    }
    own = new PreparedChange(ddl, kernel, tables, change, old);
    droppedLeaves = new LinkedHashSet<>(Partitioning.tableIds(old.def()));
    List<Long> kept = Partitioning.tableIds(change.definition());
    for (int leaf = 0; leaf < kept.size(); leaf++) {
      if (droppedLeaves.remove(kept.get(leaf))) {
        prepareLeaf(leaf, catalog.stored(kept.get(leaf)));
      } else if (kept.get(leaf) != 0) {
        throw new IllegalArgumentException(
            "table " + kept.get(leaf) + " is not a leaf of " + change.table());
      }
    }
  }

  private void prepareLeaf(int leaf, StoredTable stored) {
    TableDef def = partitioning.leafDefinition(change.definition(), leaf);
    List<IndexDef> indexes = new ArrayList<>();
    List<Long> oldIds = old.def().indexes().stream().map(IndexDef::id).toList();
    for (IndexDef index : def.indexes()) {
      int position = oldIds.indexOf(index.id());
      indexes.add(
          TableDefinitions.withId(
              index, position < 0 ? 0 : stored.indexes().get(position).indexId()));
    }
    def = TableDefinitions.with(def, stored.id(), stored.def().version(), indexes);
    boolean copies =
        change.conversion() != null || change.partitions().rebuilt().contains(stored.id());
    if (copies || change.movesColumns(old.def()) || !def.equals(stored.def())) {
      TableChange ofLeaf =
          new TableChange(change.table(), def, copies ? conversion() : null, change.columns());
      changedLeaves.put(leaf, new PreparedChange(ddl, kernel, tables, ofLeaf, stored));
    }
  }

  private UnaryOperator<Object[]> conversion() {
    return change.conversion() == null ? TableChange.SAME_ROWS : change.conversion();
  }

  /** Whether rows go to other partitions, which needs the writers locked out. */
  boolean movesRows() {
    return change.partitions().placement() != null;
  }

  private List<PreparedChange> changes() {
    return Stream.concat(Stream.of(own), changedLeaves.values().stream()).toList();
  }

  /** Whether the change reads rows or drops indexes, which requires recovery to be complete. */
  boolean touchesData() {
    return movesRows() || changes().stream().anyMatch(PreparedChange::touchesData);
  }

  /** Creates the new trees and fills them from the rows committed so far. */
  void load(TableBuilds builds) {
    if (!TableStorage.anyCold(old.def())) {
      ddl.prepareColdStore(change.definition());
    }
    if (plain) {
      load(own, builds);
      return;
    }
    if (movesRows()) {
      moveRows(builds);
      changedLeaves.values().forEach(leaf -> load(leaf, builds));
      return;
    }
    SpaceReserve.use(() -> own.create(builds)); // The table's own trees stay empty.
    changedLeaves.values().forEach(leaf -> load(leaf, builds));
    if (droppedLeaves.isEmpty()) {
      createLeaves();
    } else {
      SpaceReserve.use(this::createLeaves); // TRUNCATE PARTITION frees space.
      SpaceReserve.use(this::createBinEntry);
    }
  }

  private static void load(PreparedChange storage, TableBuilds builds) {
    Runnable load = () -> storage.create(builds).ifPresent(target -> builds.load(storage, target));
    if (storage.onlyCompacts()) {
      SpaceReserve.use(load);
    } else {
      load.run();
    }
  }

  /** The positions of the leaves that have no table yet. */
  private List<Integer> newPositions() {
    List<Long> ids = Partitioning.tableIds(change.definition());
    return IntStream.range(0, ids.size()).filter(leaf -> ids.get(leaf) == 0).boxed().toList();
  }

  private void createLeaves() {
    List<TableDef> defs =
        newPositions().stream()
            .map(leaf -> partitioning.leafDefinition(change.definition(), leaf))
            .toList();
    // Version 0 makes the registry reopen the table with the definition that commits.
    addLeaves(
        ddl.createStorage(defs).stream()
            .map(leaf -> withVersion(leaf, 0).withBuiltLsn(_ -> true, 0))
            .toList());
  }

  private void addLeaves(List<StoredTable> created) {
    List<Integer> positions = newPositions();
    for (int i = 0; i < created.size(); i++) {
      newLeaves.put(positions.get(i), created.get(i));
    }
  }

  private boolean dropsPartitions() {
    return partitioning.leaves().size() < Partitioning.of(old.def()).leaves().size();
  }

  private void createBinEntry() {
    Partitioning before = Partitioning.of(old.def());
    Recycled origin =
        ddl.bin.admit(
            dropsPartitions() ? Recycled.Cause.DROP_PARTITION : Recycled.Cause.TRUNCATE_PARTITION,
            old.def().schema());
    if (origin != null) {
      Partitioning recycled =
          before.withLeaves(position -> {
            Partition leaf = before.leaves().get(position);
            return droppedLeaves.contains(leaf.tableId()) ? leaf : leaf.withTableId(0);
          });
      binEntry =
          withVersion(
              ddl.createStorage(
                  old.def()
                      .withExtension(Partitioning.class, recycled)
                      .withExtension(Recycled.class, origin)),
              0);
    }
  }

  private Set<Long> deletedLeaves() {
    return binEntry == null ? droppedLeaves : Set.of();
  }

  private static StoredTable withVersion(StoredTable table, long version) {
    return table.withDef(table.def().withVersion(version));
  }

  private void moveRows(TableBuilds builds) {
    own.createForMove(builds).ifPresentOrElse(this::addLeaves, this::createLeaves);
    List<StoredTable> leaves = List.copyOf(newLeaves.values());
    Set<Long> sources = Partitioning.of(old.def()) == null ? Set.of(old.id()) : droppedLeaves;
    if (sources.isEmpty()) {
      return;
    }
    List<Integer> positions = partitioning == null ? List.of(0) : newPositions();
    BuildTarget target =
        BuildTarget.move(
            sources.stream().map(catalog::stored).map(tables::of).toList(),
            (partitioning == null ? List.of(own.result()) : leaves)
                .stream().map(tables::of).toList(),
            conversion(),
            row -> placeAmong(positions, row));
    own.allowStages(target, leaves);
    builds.load(own, target);
  }

  private int placeAmong(List<Integer> newPositions, Object[] row) {
    int leaf = change.partitions().placement().applyAsInt(row);
    int index = Collections.binarySearch(newPositions, leaf);
    if (index < 0) {
      throw new IllegalArgumentException(
          "a row was placed in the kept leaf " + partitioning.nameOf(leaf));
    }
    return index;
  }

  private TableContents contentsOf(StoredTable table) {
    return new TableContents(tables.of(table).data());
  }

  private Stream<TableContents> leafContents() {
    List<Long> ids = Partitioning.tableIds(change.definition());
    return IntStream.range(0, ids.size())
        .mapToObj(leaf ->
            changedLeaves.containsKey(leaf)
                ? changedLeaves.get(leaf).contents()
                : contentsOf(newLeaves.getOrDefault(leaf, catalog.stored(ids.get(leaf)))));
  }

  TableChange.Contents contents() {
    return partitioning == null
        ? own.contents()
        : new PartitionedContents(own.result().def(), leafContents().toList());
  }

  void adjustCounter() {
    if (binEntry != null && old.def().autoIncrementColumn() >= 0) {
      contentsOf(binEntry).resetAutoIncrement(tables.nextAutoIncrement(old.id()));
    }
    own.adjustCounter(() ->
        leafContents()
            .mapToLong(TableContents::lowestAutoIncrement)
            .reduce(1, AutoIncrementSequence::max));
  }

  /** It precedes the commit, with the writers blocked, and is harmless without it. */
  void adjustFloors(LeafFloors floors) {
    changedLeaves.values().forEach(leaf -> floors.copy(leaf.oldId(), leaf.result().id()));
    if (binEntry != null
        && dropsPartitions()
        && partitioning.method().kind() == Partitioning.Kind.RANGE) {
      Partitioning before = Partitioning.of(old.def());
      List<Long> ids = Partitioning.tableIds(old.def());
      int width = before.leavesPerPartition();
      for (int leaf = width; leaf < ids.size(); leaf++) {
        if (droppedLeaves.contains(ids.get(leaf - width))
            && !droppedLeaves.contains(ids.get(leaf))) {
          floors.raise(
              ids.get(leaf), before.partitions().get(leaf / width - 1).values().getFirst());
        }
      }
    }
  }

  /** Releases whatever {@link #load} has created, even if it failed. */
  void abandon(boolean mayBeRepeated) {
    changedLeaves.values().forEach(leaf -> leaf.abandon(mayBeRepeated));
    if (!own.abandon(mayBeRepeated)) {
      return; // Its checkpoint has the new leaves.
    }
    for (StoredTable table :
        Stream.concat(newLeaves.values().stream(), Stream.ofNullable(binEntry)).toList()) {
      tables.discard(table.id());
      kernel.spaces().drop(table.spaceId());
    }
  }

  void removeCheckpoints() {
    changes().forEach(PreparedChange::removeCheckpoint);
  }

  /** The dictionary rows that commit the change. */
  List<StoredTable> rows(long version) {
    List<StoredTable> rows = new ArrayList<>(own.rows(version));
    if (partitioning == null) {
      return rows;
    }
    List<StoredTable> leaves = new ArrayList<>();
    changedLeaves.values().forEach(leaf -> leaves.add(leaf.rows(version).getFirst()));
    // A leaf that replaces nothing is as empty for an older snapshot as it is now.
    boolean replaces = movesRows() || !droppedLeaves.isEmpty();
    long builtLsn = replaces ? kernel.redo().newestLsn() + 1 : 0;
    newLeaves
        .values()
        .forEach(leaf -> leaves.add(withVersion(leaf, version).withBuiltLsn(_ -> true, builtLsn)));
    StoredTable table = rows.getFirst().withBuiltLsn(_ -> replaces, builtLsn);
    for (StoredTable leaf : leaves) {
      table = table.builtNoEarlierThan(leaf);
    }
    Partitioning stored =
        partitioning.withLeaves(leaf -> partitioning.leaves().get(leaf).withTableId(tableId(leaf)));
    rows.set(0, table.withDef(table.def().withExtension(Partitioning.class, stored)));
    rows.addAll(leaves);
    if (binEntry != null) {
      rows.addAll(ddl.bin.recycledRows(binEntry, binEntry.def().extension(Recycled.class)));
    }
    return rows;
  }

  private long tableId(int leaf) {
    if (changedLeaves.containsKey(leaf)) {
      return changedLeaves.get(leaf).result().id();
    }
    return newLeaves.containsKey(leaf)
        ? newLeaves.get(leaf).id()
        : partitioning.leaves().get(leaf).tableId();
  }

  /** The tables whose dictionary rows are removed after the commit. */
  List<Long> replacedIds() {
    return Stream.concat(
            changes().stream().filter(PreparedChange::copies).map(PreparedChange::oldId),
            deletedLeaves().stream())
        .toList();
  }

  /** After the commit, releases the old tables and the dropped indexes. */
  void releaseOld(DdlStatement statement) {
    changes().forEach(each -> each.releaseOld(statement, catalog.stored(each.result().id())));
    deletedLeaves().forEach(tables::discard);
  }
}
