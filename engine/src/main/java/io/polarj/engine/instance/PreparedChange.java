package io.polarj.engine.instance;

import io.polarj.engine.alter.BuildCheckpoint;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.dictionary.BuildRows;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.space.TraceList;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableData;
import io.polarj.engine.table.TableRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The storage for one {@link TableChange}: a copy of the table, or its new row layout and indexes.
 * It is invisible until the dictionary commits it. Used by one thread.
 */
final class PreparedChange {
  private final PrimaryDdl ddl;
  private final Kernel kernel;
  private final TableRegistry tables;
  private final TableChange change;
  private final StoredTable old;
  private final List<StoredIndex> newIndexes = new ArrayList<>();
  private StoredTable result;
  private boolean servesOpenSnapshots;

  /** Identifies the change among attempts. Empty if it cannot be continued. */
  private String request = "";

  /** Null unless the build may work in stages. */
  private BuildCheckpoints.Checkpoint checkpoint;

  private boolean leftToCheckpoint;

  /** Held while the table's file has trees that the dictionary does not list. */
  private TraceList.Hold unlistedTrees = TraceList.Hold.NONE;

  PreparedChange(
      PrimaryDdl ddl, Kernel kernel, TableRegistry tables, TableChange change, StoredTable old) {
    this.ddl = ddl;
    this.kernel = kernel;
    this.tables = tables;
    this.change = change;
    this.old = old;
  }

  boolean copies() {
    return change.conversion() != null;
  }

  /** Whether this is OPTIMIZE TABLE, whose copy frees about as much space as it takes, or more. */
  boolean onlyCompacts() {
    return copies() && change.definition().equals(old.def());
  }

  /** Whether the change reads rows or drops indexes, which requires recovery to be complete. */
  boolean touchesData() {
    return copies() || setsCounter() || changesIndexes();
  }

  private boolean changesIndexes() {
    return !indexIds(change.definition()).equals(indexIds(old.def()));
  }

  private static List<Long> indexIds(TableDef table) {
    return table.indexes().stream().map(IndexDef::id).toList();
  }

  long oldId() {
    return old.id();
  }

  ObjectName oldName() {
    return change.table();
  }

  StoredTable result() {
    return result;
  }

  /** Creates the empty trees that the change needs, and returns the target that fills them. */
  Optional<BuildTarget> create(TableBuilds builds) {
    TableDef given = wanted();
    if (!copies() && indexIds(given).stream().noneMatch(id -> id == 0)) {
      return createTrees(given, builds);
    }
    if (claimCheckpoint(given, builds)) {
      return Optional.of(continueTrees());
    }
    Optional<BuildTarget> target = createTrees(given, builds);
    allowStages(target.orElseThrow(), List.of());
    return target;
  }

  /**
   * Like {@link #create}, for a change that moves rows to other partitions. Returns the new leaves
   * of an interrupted attempt, if this one continues it.
   */
  Optional<List<StoredTable>> createForMove(TableBuilds builds) {
    TableDef given = wanted();
    if (claimCheckpoint(given, builds)) {
      continueTrees();
      return Optional.of(checkpoint.newLeaves());
    }
    createTrees(given, builds);
    return Optional.empty();
  }

  private TableDef wanted() {
    TableDef given = TableDefinitions.withoutCounter(change.definition());
    TableDefinitions.require(given);
    return given;
  }

  private boolean claimCheckpoint(TableDef given, TableBuilds builds) {
    request =
        conversionInputs()
            .filter(_ -> builds.allowsStages())
            .map(text -> BuildRows.request(old, given, text))
            .orElse("");
    checkpoint = ddl.buildCheckpoints.claim(old.id(), request).orElse(null);
    return checkpoint != null;
  }

  /** Gives a new build a checkpoint, if another attempt could continue it. */
  void allowStages(BuildTarget target, List<StoredTable> newLeaves) {
    if (checkpoint == null && !request.isEmpty() && target.allowsStages()) {
      checkpoint = ddl.buildCheckpoints.create(old.id(), request, result, newIndexIds(), newLeaves);
    }
  }

  /** Empty if another attempt could build other trees from the same rows. */
  private Optional<String> conversionInputs() {
    if (change.conversion() instanceof TableChange.OrderedConversion known) {
      return known.inputs().map(text -> "copy " + text);
    }
    return copies() || change.movesColumns(old.def()) ? Optional.empty() : Optional.of("indexes");
  }

  private BuildTarget continueTrees() {
    result = checkpoint.target();
    if (copies()) {
      return BuildTarget.copy(tables.of(old), tables.of(result), change.conversion());
    }
    unlistedTrees = kernel.spaces().traceList().hold(old.spaceId());
    newIndexes.addAll(checkpoint.newIndexes());
    return BuildTarget.indexes(preview(), newIndexIds());
  }

  private List<Long> newIndexIds() {
    return newIndexes.stream().map(StoredIndex::indexId).toList();
  }

  Optional<BuildCheckpoint> checkpoint() {
    return Optional.ofNullable(checkpoint);
  }

  /** The trees are about to be committed or released. */
  void removeCheckpoint() {
    if (checkpoint != null) {
      BuildCheckpoints.Checkpoint removed = checkpoint;
      checkpoint = null;
      leftToCheckpoint = true; // Its row may remain if the removal fails.
      removed.remove();
      leftToCheckpoint = false;
    }
  }

  private Optional<BuildTarget> createTrees(TableDef given, TableBuilds builds) {
    TableDef def = builds.train(given, index -> copies() || index.id() == 0, () -> tables.of(old));
    if (copies()) {
      kernel.throttle().awaitSpaceToBegin();
      StoredTable empty = ddl.createStorage(def).withBuiltLsn(_ -> true, 0);
      // Version 0 makes the registry reopen the table with the definition that commits.
      result = empty.withDef(TableDefinitions.renamed(empty.def(), def.schema(), def.name(), 0));
      return Optional.of(BuildTarget.copy(tables.of(old), tables.of(result), change.conversion()));
    }
    if (!TableStorage.of(def).equals(TableStorage.of(old.def()))) {
      throw new IllegalArgumentException("changing the storage needs a conversion");
    }
    RowLayout layout = layout(def);
    if (changesIndexes()) {
      unlistedTrees = kernel.spaces().traceList().hold(old.spaceId());
    }
    List<IndexDef> indexes = new ArrayList<>();
    List<StoredIndex> roots = new ArrayList<>();
    for (IndexDef index : def.indexes()) {
      StoredIndex root = index.id() == 0 ? createIndex() : existingIndex(index);
      roots.add(root);
      indexes.add(TableDefinitions.withId(withKeyFormat(def, index), root.indexId()));
    }
    result = new StoredTable(TableDefinitions.with(def, old.id(), 0, indexes), roots, layout);
    return newIndexes.isEmpty()
        ? Optional.empty()
        : Optional.of(BuildTarget.indexes(preview(), newIndexIds()));
  }

  /** An existing index keeps the format of its keys. */
  private IndexDef withKeyFormat(TableDef def, IndexDef index) {
    return old.def().indexes().stream()
        .filter(existing -> existing.id() == index.id())
        .findFirst()
        .map(existing -> KeyVersions.like(existing, index))
        .orElseGet(() -> KeyVersions.created(def, index, kernel.formatLevel()));
  }

  private RowLayout layout(TableDef def) {
    TableChange.Columns columns = change.columns();
    return columns == null
        ? old.layout()
        : old.layout()
            .evolve(old.def().columns(), def.columns(), columns.sources(), columns.addedValues());
  }

  private StoredIndex existingIndex(IndexDef index) {
    return old.indexes().stream()
        .filter(root -> root.indexId() == index.id())
        .findFirst()
        .orElseThrow();
  }

  private StoredIndex createIndex() {
    kernel.throttle().awaitSpaceToBegin();
    newIndexes.add(ddl.createIndexTree(old));
    return newIndexes.getLast();
  }

  /** Records the oldest snapshot that the filled trees can serve, and whether a copy may. */
  void built(long lsn, boolean copyServesOpenSnapshots) {
    servesOpenSnapshots = copyServesOpenSnapshots;
    result = result.withBuiltLsn(index -> copies() || newIndexes.contains(index), lsn);
  }

  /**
   * Releases whatever {@link #create} has created, even if it failed. If the statement may be sent
   * again, a checkpoint keeps it instead, and the result is false.
   */
  boolean abandon(boolean mayBeRepeated) {
    if (leftToCheckpoint || (mayBeRepeated && checkpoint != null && checkpoint.suspend())) {
      return false;
    }
    removeCheckpoint();
    newIndexes.forEach(this::free);
    unlistedTrees.release();
    if (copies() && result != null) {
      tables.discard(result.id());
      kernel.spaces().drop(result.spaceId());
    }
    return true;
  }

  /**
   * Sets the AUTO_INCREMENT counter. A copy continues the old table's counter by default. The
   * counter is at least {@code lowest}.
   */
  void adjustCounter(LongSupplier lowest) {
    if (copies() || setsCounter()) {
      long next =
          setsCounter()
              ? TableDefinitions.firstAutoIncrement(change.definition())
              : tables.of(old).peekAutoIncrement();
      contents().resetAutoIncrement(AutoIncrementSequence.max(next, lowest.getAsLong()));
    }
  }

  TableContents contents() {
    return new TableContents(preview().data());
  }

  private EngineTable preview() {
    return tables.preview(result, copies() ? result : old);
  }

  /** The dictionary rows that commit the change. */
  List<StoredTable> rows(long version) {
    TableDef def = result.def();
    StoredTable changed =
        result.withDef(TableDefinitions.renamed(def, def.schema(), def.name(), version));
    if (!copies()) {
      return List.of(changed);
    }
    // As after TRUNCATE, no snapshot that is already open on any node may read the new table,
    // unless the change is quiet.
    StoredTable copy =
        servesOpenSnapshots
            ? changed
            : changed.withBuiltLsn(_ -> true, kernel.redo().newestLsn() + 1);
    // Of two tables with one name, the newer wins. The old table is therefore renamed with its
    // copy.
    return change.table().equals(ObjectName.of(def))
        ? List.of(copy)
        : List.of(
            copy,
            old.withDef(TableDefinitions.renamed(old.def(), def.schema(), def.name(), version)));
  }

  /** After the commit, releases the old table or the dropped indexes. */
  void releaseOld(DdlStatement statement, StoredTable committed) {
    if (copies()) {
      tables.discard(old.id());
      return;
    }
    for (StoredIndex root : old.indexes()) {
      if (!result.indexes().contains(root)) {
        TableData data = tables.of(committed).data();
        statement.afterRelease(() -> {
          // Purge may still be working with the old definition.
          data.awaitBackgroundWork();
          data.unlessDropped(() -> free(root));
        });
      }
    }
    statement.afterRelease(unlistedTrees::release);
  }

  private boolean setsCounter() {
    return change.definition().options().containsKey(TableDefinitions.AUTO_INCREMENT);
  }

  private void free(StoredIndex root) {
    ddl.freeTree(old, root);
  }
}
