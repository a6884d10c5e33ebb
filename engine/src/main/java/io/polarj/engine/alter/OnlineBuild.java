package io.polarj.engine.alter;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.TableGroup;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.ReadView;
import io.polarj.engine.trx.RowLog;
import io.polarj.engine.trx.Transactions;
import io.polarj.platform.spill.ExternalSorter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills new trees from a table that other transactions keep changing.
 *
 * <p>Between calls the trees hold exactly the rows of one snapshot. {@link #load} fills them from
 * the first snapshot, and each {@link #catchUp} moves them to a newer one. Uncommitted changes
 * never reach them, so a rollback needs no handling and every duplicate key was really committed.
 *
 * <p>With a {@link BuildCheckpoint}, a long load works in stages. It scans a part of the table into
 * {@link StoredRuns}, or merges a part of those into a tree. It then catches up, which releases its
 * old snapshot, and saves its state. The trees and runs together then hold the scanned rows of one
 * snapshot. Not thread-safe.
 */
public final class OnlineBuild implements AutoCloseable {
  private static final byte[] NO_VALUE = {};

  /** Bounds the number of runs, and the cost of the checkpoints. */
  private static final int MAX_STAGES = 64;

  /**
   * The services that a build uses.
   *
   * @param snapshots opens a reader that sees every transaction that has ended
   * @param workerTasks runs a task on the calling worker, within the client's memory limits
   */
  public record Context(
      Transactions transactions,
      Supplier<EngineTransaction> snapshots,
      BuildProgress progress,
      Executor workerTasks) {}

  private record TreeRecord(int tree, byte[] key, byte[] value) implements Comparable<TreeRecord> {
    @Override
    public int compareTo(TreeRecord other) {
      int order = Integer.compare(tree, other.tree);
      order = order != 0 ? order : Arrays.compareUnsigned(key, other.key);
      return order != 0 ? order : Arrays.compareUnsigned(value, other.value);
    }
  }

  private final BuildTarget target;
  private final List<TreeLoader> loaders;
  private final Context context;
  private final RowLog rowLog;
  private final BuildProgress progress;
  private final Optional<BuildState> inherited;

  /** Null if the build has no checkpoint. */
  private final StoredRuns runs;

  /** Holds the snapshot of the trees, and with it the undo of all later commits. */
  private EngineTransaction reader;

  /** The row log's counter just before the reader's snapshot was opened. */
  private long recordsSeen;

  /** Whether a catch-up is repeated, and may find some of its changes made. */
  private boolean repeating;

  /** By target. */
  private final long[] rows;

  private long builtLsn;

  public OnlineBuild(BuildTarget target, Context context, Optional<BuildCheckpoint> checkpoint) {
    this.target = target;
    this.loaders =
        IntStream.range(0, target.trees(0).size())
            .mapToObj(tree -> new TreeLoader(target, tree))
            .toList();
    this.context = context;
    this.rowLog = new RowLog(context.transactions);
    this.progress = context.progress;
    int firstSorted = target.appendsRows() ? 1 : 0;
    runs = checkpoint.map(it -> new StoredRuns(it, firstSorted, loaders.size())).orElse(null);
    inherited = checkpoint.flatMap(BuildCheckpoint::inherited);
    rows =
        inherited
            .map(state -> state.rows().stream().mapToLong(Long::longValue).toArray())
            .orElse(new long[target.targets().size()]);
    recordsSeen = rowLog.endedRecords();
    reader = inherited.map(it -> readerAt(it.views().getFirst())).orElseGet(context.snapshots);
    builtLsn = reader.snapshot();
  }

  private EngineTransaction readerAt(ReadView view) {
    return context.transactions.readerAt(view.lsn());
  }

  private long totalRows() {
    return Arrays.stream(rows).sum();
  }

  private boolean isStaged() {
    return runs != null && !runs.isEmpty();
  }

  /**
   * Fills the trees, which are empty or as the checkpoint has them. Throws {@code DuplicateKey}.
   */
  public void load(SortSpace space) {
    if (inherited.isPresent() && inherited.get().views().size() > 1) {
      repeating = true;
      moveTo(readerAt(inherited.get().views().getLast()), rowLog.endedRecords(), space);
      repeating = false;
    }
    try (BuildThreads threads = new BuildThreads(space.threads(), progress, context.workerTasks)) {
      while (!isStaged() || !runs.scanHasEnded()) {
        if (!scanStage(space, threads)) {
          return;
        }
        catchUp(space);
      }
      while (runs.mergingTree() < loaders.size()) {
        mergeStage(space, threads);
        catchUp(space);
      }
      if (inherited.isPresent()) {
        catchUp(space); // The backlog counts only what has changed on this primary.
      }
    }
  }

  /** Returns false if it has read the whole table, and has completed the trees without runs. */
  private boolean scanStage(SortSpace space, BuildThreads threads) {
    try (SortedRecords unordered = new SortedRecords(loaders.size(), space, threads, progress)) {
      byte[] lastKey =
          scan(
              new SourceScan(target, loaders.getFirst(), unordered, threads, progress, rows),
              space);
      if (lastKey != null || isStaged()) {
        loaders.getFirst().flush();
        progress.begin("sorting", unordered.count());
        runs.addStage(lastKey, unordered, this::failAsDuplicate);
        return true;
      }
      progress.begin("building indexes", unordered.count());
      for (int tree = 0; tree < loaders.size(); tree++) {
        unordered.drain(tree, this::appendOrInsert);
        loaders.get(tree).flush();
      }
      return false;
    }
  }

  /** Returns the last key that it has read, or null at the end of the table. */
  private byte[] scan(SourceScan scan, SortSpace space) {
    long estimate = target.sourceRowEstimate();
    progress.resume("reading rows", estimate, totalRows());
    if (isStaged() && target.appendsRows()) {
      scan.skipAppendsUpTo(loaders.getFirst().continueAtEnd());
    }
    long minRows = runs == null ? Long.MAX_VALUE : estimate / MAX_STAGES;
    reader.beginParallelReads();
    try {
      byte[] lastKey =
          scan.run(reader, isStaged() ? runs.scannedKey() : null, minRows, space.stageBytes());
      target.countRows(rows);
      return lastKey;
    } finally {
      reader.endParallelReads();
    }
  }

  private void mergeStage(SortSpace space, BuildThreads threads) {
    int tree = runs.mergingTree();
    long total = totalRows();
    progress.resume(
        "building indexes", total * loaders.size(), total * tree + runs.mergedRecords());
    TreeLoader loader = loaders.get(tree);
    runs.mergedUpTo(loader.continueAtEnd()); // An interrupted stage has appended more.
    RunMerge merge = new RunMerge(runs.unmerged(), threads, progress);
    boolean complete =
        merge.drain(
            total / MAX_STAGES,
            space.stageBytes(),
            (key, value) -> appendOrInsert(tree, key, value));
    runs.mergedUpTo(loader.continueAtEnd());
    if (complete) {
      runs.treeIsMerged();
    } else {
      runs.stageIsMerged(merge.passedRecords());
    }
  }

  private void appendOrInsert(int tree, byte[] key, byte[] value) {
    if (!loaders.get(tree).append(key, value)) {
      insert(tree, key, value);
    }
  }

  private void insert(int tree, byte[] key, byte[] value) {
    TreeLoader loader = loaders.get(tree);
    if (!(repeating && loader.contains(key)) && !loader.insert(key, value)) {
      failAsDuplicate(tree, key, value);
    }
  }

  private void failAsDuplicate(int tree, byte[] key, byte[] value) {
    throw target.duplicate(reader, tree, key, value);
  }

  /**
   * An upper bound on the undo records, of all tables, that the next {@link #catchUp} would read.
   */
  public long backlog() {
    return rowLog.endedRecords() - recordsSeen;
  }

  /** Applies the changes committed since the last call. Throws {@code DuplicateKey}. */
  public void catchUp(SortSpace space) {
    long records = rowLog.endedRecords();
    moveTo(context.snapshots.get(), records, space);
  }

  private void moveTo(EngineTransaction newer, long records, SortSpace space) {
    EngineTransaction older = reader;
    long backlog = records - recordsSeen;
    reader = newer;
    recordsSeen = records;
    try {
      save(older, newer);
      if (applyChanges(older, backlog, space) || isStaged()) {
        builtLsn = newer.snapshot();
      }
      target.countRows(rows);
      save(newer);
    } finally {
      older.commit();
    }
  }

  private void save(EngineTransaction... readers) {
    if (isStaged()) {
      runs.save(
          Stream.of(readers).map(it -> context.transactions.viewOf(it.snapshot())).toList(), rows);
    }
  }

  /** Returns whether any row has changed. */
  private boolean applyChanges(EngineTransaction older, long backlog, SortSpace space) {
    SortSpace half = new SortSpace(space.files(), space.memoryBytes() / 2);
    try (ExternalSorter keys = half.newSorter(1, progress);
        BuildThreads threads = new BuildThreads(1, progress, context.workerTasks);
        SortedRecords added = new SortedRecords(loaders.size(), half, threads, progress)) {
      progress.begin("reading the row log", backlog);
      collectChangedKeys(older.snapshot(), keys);
      if (keys.count() == 0) {
        return false;
      }
      // All removals come first, because a unique key may have moved from one row to another.
      progress.begin("comparing changed rows", keys.count());
      byte[] previous = null;
      for (Iterator<ExternalSorter.Entry> sorted = keys.sorted(); sorted.hasNext(); ) {
        byte[] key = sorted.next().key();
        if (!Arrays.equals(key, previous)) {
          compare(key, older, added);
        }
        previous = key;
        progress.step();
      }
      progress.begin("applying changes", added.count());
      for (int tree = 0; tree < loaders.size(); tree++) {
        added.drain(tree, this::insert);
      }
      return true;
    }
  }

  private void collectChangedKeys(long olderSnapshot, ExternalSorter keys) {
    rowLog.forEachChange(
        olderSnapshot,
        reader.snapshot(),
        change -> {
          byte[] key = target.sourceKey(change.tableId(), change.key());
          if (key != null && (!isStaged() || runs.hasScanned(key))) {
            keys.add(key, NO_VALUE);
          }
          progress.step();
        });
  }

  /** Removes the records that a row has lost, and adds or collects those that it has gained. */
  private void compare(byte[] key, EngineTransaction older, SortedRecords added) {
    List<TreeRecord> before = records(target.sourceRow(older, key), -1);
    List<TreeRecord> after = records(target.sourceRow(reader, key), 1);
    for (TreeRecord record : before) {
      if (Collections.binarySearch(after, record) < 0) {
        remove(record, runOf(key, record));
      }
    }
    for (TreeRecord record : after) {
      if (Collections.binarySearch(before, record) < 0) {
        BTree run = runOf(key, record);
        if (run == null) {
          added.collect(sink -> sink.accept(record.tree, record.key, record.value));
        } else if (!run.insert(record.key, record.value) && !repeating) {
          failAsDuplicate(record.tree, record.key, record.value); // The merge detects the others.
        }
      }
    }
  }

  /** Null if the record belongs in its tree. */
  private BTree runOf(byte[] sourceKey, TreeRecord record) {
    return isStaged() ? runs.runOf(sourceKey, record.tree, record.key) : null;
  }

  private void remove(TreeRecord record, BTree run) {
    TableGroup targets = target.targets();
    IndexTree index = target.trees(targets.position(record.key)).get(record.tree);
    byte[] ownKey = targets.ownKey(record.key);
    if (!(run == null ? index.tree().remove(ownKey) : run.remove(record.key)) && !repeating) {
      throw new IllegalStateException(
          "index " + index.def().name() + " lacks the key " + index.describeKey(ownKey));
    }
  }

  /** The records of a row, which may be null. Its target's count changes by {@code weight}. */
  private List<TreeRecord> records(Row row, int weight) {
    List<TreeRecord> records = new ArrayList<>();
    if (row != null) {
      target.records(row, (tree, key, value) -> records.add(new TreeRecord(tree, key, value)));
      rows[target.copies() ? target.targets().position(records.getFirst().key) : 0] += weight;
    }
    return records;
  }

  /** Declares that the source did not change between this LSN and the first snapshot. */
  void unchangedSince(long lsn) {
    builtLsn = Math.min(builtLsn, lsn);
  }

  /** The trees are valid for the snapshots from this LSN up to the last {@link #catchUp}. */
  public long builtLsn() {
    return builtLsn;
  }

  /** Releases the snapshot. */
  @Override
  public void close() {
    if (reader.active()) {
      reader.commit();
    }
  }
}
