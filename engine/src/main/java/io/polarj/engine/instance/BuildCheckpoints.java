package io.polarj.engine.instance;

import io.polarj.engine.alter.BuildCheckpoint;
import io.polarj.engine.alter.BuildState;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.dictionary.BuildRows;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.dictionary.StoredTable.StoredIndex;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkpoints of long builds. If a build loses its primary, its checkpoint waits for the same
 * statement to be sent again, and meanwhile keeps its snapshot, trees and files (D5). Thread-safe.
 */
@NullMarked
final class BuildCheckpoints {
  private static final Logger LOG = LoggerFactory.getLogger(BuildCheckpoints.class);

  /** A waiting checkpoint holds purge back. */
  static final Duration WAIT_LIMIT = Duration.ofMinutes(10);

  private final Kernel kernel;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final TableRegistry tables;
  private final TableFiles files;
  private final LongSupplier nanoTime;
  private final BuildRows rows;

  /** By the id of the source table. The thread that removes one owns it. */
  private final Map<Long, Checkpoint> waiting = new ConcurrentHashMap<>();

  /** Must be created before purge starts. */
  BuildCheckpoints(PrimaryComponents components, LongSupplier nanoTime) {
    kernel = components.kernel;
    transactions = components.transactions;
    dictionary = components.dictionary;
    catalog = components.catalog;
    tables = components.tables;
    files = components.tableFiles;
    this.nanoTime = nanoTime;
    rows = new BuildRows(dictionary.tree());
    for (BuildRows.Row row : rows.all()) {
      Checkpoint found =
          new Checkpoint(
              row.sourceId(), row.request(), row.target(), row.newIndexIds(), row.newLeaves());
      BuildState state = BuildState.decode(row.state());
      found.keep(state);
      state.views().forEach(transactions::learnSnapshot);
      found.suspend();
    }
  }

  /** At a start: the tablespaces that no table owns. */
  Stream<Long> spaceIds() {
    return waiting.values().stream().flatMap(it -> it.spaceIds().stream()).map(Integer::longValue);
  }

  /** At a start, by table id: the roots of the trees that the dictionary does not list. */
  Map<Long, List<Integer>> unlistedRoots() {
    return waiting.values().stream()
        .collect(
            Collectors.toMap(
                it -> it.sourceId,
                it -> it.newIndexes().stream().map(StoredIndex::rootPageNo).toList()));
  }

  /** Takes the table's checkpoint if it is for this request, and otherwise discards it. */
  synchronized Optional<Checkpoint> claim(long sourceId, String request) {
    Checkpoint found = waiting.remove(sourceId);
    if (found != null && !found.request.equals(request)) {
      discard(found);
      return Optional.empty();
    }
    if (found != null) {
      LOG.info("continuing an interrupted build on {}", found);
    }
    return Optional.ofNullable(found);
  }

  /** It stores nothing until its build saves a state. */
  Checkpoint create(
      long sourceId,
      String request,
      StoredTable target,
      List<Long> newIndexIds,
      List<StoredTable> newLeaves) {
    return new Checkpoint(sourceId, request, target, newIndexIds, newLeaves);
  }

  /** Purge calls this. */
  synchronized void discardExpired() {
    for (Checkpoint checkpoint : List.copyOf(waiting.values())) {
      if (nanoTime.getAsLong() - checkpoint.suspendedNanos >= WAIT_LIMIT.toNanos()
          || catalog.stored(checkpoint.sourceId) == null) {
        waiting.remove(checkpoint.sourceId);
        discard(checkpoint);
      }
    }
  }

  private void discard(Checkpoint checkpoint) {
    LOG.info("discarding an interrupted build on {}", checkpoint);
    StoredTable source = catalog.stored(checkpoint.sourceId);
    SpaceReserve.use(() -> {
      if (checkpoint.copies() || source == null) {
        checkpoint.remove();
      } else {
        kernel.spaces().traceList().during(source.spaceId(), () -> freeIndexes(checkpoint, source));
      }
      for (StoredTable table : checkpoint.newTables().toList()) {
        tables.discard(table.id());
        kernel.spaces().drop(table.spaceId());
      }
    });
  }

  private void freeIndexes(Checkpoint checkpoint, StoredTable source) {
    checkpoint.remove();
    tables
        .of(source)
        .data()
        .unlessDropped(() -> checkpoint.newIndexes().forEach(root -> files.freeTree(source, root)));
  }

  /** One thread at a time uses it. */
  final class Checkpoint implements BuildCheckpoint {
    private final long sourceId;
    private final String request;
    private final StoredTable target;
    private final List<Long> newIndexIds;
    private final List<StoredTable> newLeaves;
    private @Nullable BuildState state;
    private List<EngineTransaction> snapshots = List.of();
    private int runFile;
    private long suspendedNanos;

    private Checkpoint(
        long sourceId,
        String request,
        StoredTable target,
        List<Long> newIndexIds,
        List<StoredTable> newLeaves) {
      this.sourceId = sourceId;
      this.request = request;
      this.target = target;
      this.newIndexIds = newIndexIds;
      this.newLeaves = newLeaves;
    }

    StoredTable target() {
      return target;
    }

    List<StoredIndex> newIndexes() {
      return target.indexes().stream().filter(it -> newIndexIds.contains(it.indexId())).toList();
    }

    private boolean copies() {
      return target.id() != sourceId;
    }

    List<StoredTable> newLeaves() {
      return newLeaves;
    }

    private Stream<StoredTable> newTables() {
      return Stream.concat(Stream.ofNullable(copies() ? target : null), newLeaves.stream());
    }

    private List<Integer> spaceIds() {
      return Stream.concat(Stream.of(runFile), newTables().map(StoredTable::spaceId))
          .filter(id -> id != 0)
          .toList();
    }

    @Override
    public Optional<BuildState> inherited() {
      return Optional.ofNullable(state);
    }

    @Override
    public void save(BuildState next) {
      rows.put(new BuildRows.Row(sourceId, request, target, newIndexIds, newLeaves, next.encode()));
      keep(next);
      kernel.redo().flushLocally();
    }

    private void keep(BuildState next) {
      List<EngineTransaction> older = snapshots;
      snapshots = next.views().stream().map(view -> transactions.readerAt(view.lsn())).toList();
      older.forEach(EngineTransaction::commit);
      state = next;
      replaceRunFile(next.runFile());
    }

    private void replaceRunFile(int next) {
      int old = runFile;
      runFile = next;
      if (old != 0 && old != next) {
        kernel.spaces().drop(old);
      }
    }

    @Override
    public int createRunFile() {
      int id = Math.toIntExact(dictionary.reserveIds(1));
      kernel.spaces().create(id);
      replaceRunFile(id);
      return id;
    }

    @Override
    public int createRun(int file) {
      try (Mtr mtr = kernel.begin()) {
        int root = BTree.create(mtr, file, file);
        mtr.commit();
        return root;
      }
    }

    @Override
    public BTree run(int file, int rootPageNo) {
      return new BTree(kernel, kernel.treeLatches(), file, rootPageNo, file);
    }

    /** Leaves the trees to a later attempt. Returns false if there is no state to continue from. */
    boolean suspend() {
      if (state != null) {
        suspendedNanos = nanoTime.getAsLong();
        waiting.put(sourceId, this);
      }
      return state != null;
    }

    /** Must precede the commit or the release of the trees. */
    void remove() {
      try {
        if (state != null) {
          SpaceReserve.use(() -> rows.remove(sourceId));
          state = null;
        }
      } catch (RuntimeException e) {
        suspend(); // The row still refers to the trees and the snapshots.
        throw e;
      }
      snapshots.forEach(EngineTransaction::commit);
      snapshots = List.of();
      replaceRunFile(0);
    }

    @Override
    public String toString() {
      return target.def().schema() + "." + target.def().name();
    }
  }
}
