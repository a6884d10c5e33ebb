package io.polarj.engine.alter;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.RowLog;
import io.polarj.platform.spill.ExternalSorter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Fills new trees from a table that other transactions keep changing.
 *
 * <p>Between calls the trees hold exactly the rows of one snapshot. {@link #load} fills them from
 * the first snapshot, and each {@link #catchUp} moves them to a newer one. Uncommitted changes
 * never reach them, so a rollback needs no handling and every duplicate key was really committed.
 * Not thread-safe.
 */
public final class OnlineBuild implements AutoCloseable {
  private static final byte[] NO_VALUE = {};

  private record TreeRecord(int tree, byte[] key, byte[] value) implements Comparable<TreeRecord> {
    @Override
    public int compareTo(TreeRecord other) {
      int order = Integer.compare(tree, other.tree);
      order = order != 0 ? order : Arrays.compareUnsigned(key, other.key);
      return order != 0 ? order : Arrays.compareUnsigned(value, other.value);
    }
  }

  private final BuildTarget target;
  private final EngineTable source;
  private final List<TreeLoader> loaders;
  private final RowLog rowLog;
  private final Supplier<EngineTransaction> snapshots;
  private final BuildProgress progress;
  private final Executor workerTasks;

  /** Holds the snapshot of the trees, and with it the undo of all later commits. */
  private EngineTransaction reader;

  /** The row log's counter just before the reader's snapshot was opened. */
  private long recordsSeen;

  private long builtLsn;

  /**
   * @param snapshots opens a reader that sees every transaction that has ended
   * @param workerTasks runs a task on the calling worker, within the client's memory limits
   */
  public OnlineBuild(
      BuildTarget target,
      RowLog rowLog,
      Supplier<EngineTransaction> snapshots,
      BuildProgress progress,
      Executor workerTasks) {
    this.workerTasks = workerTasks;
    this.target = target;
    this.source = target.source();
    this.loaders = target.trees().stream().map(TreeLoader::new).toList();
    this.rowLog = rowLog;
    this.snapshots = snapshots;
    this.progress = progress;
    openReader();
    builtLsn = reader.snapshot();
  }

  private void openReader() {
    recordsSeen = rowLog.endedRecords();
    reader = snapshots.get();
  }

  /** Fills the empty trees. Throws {@code DuplicateKey}. */
  public void load(SortSpace space) {
    try (BuildThreads threads = new BuildThreads(space.threads(), progress, workerTasks);
        SortedRecords unordered = new SortedRecords(loaders.size(), space, threads, progress)) {
      scan(new SourceScan(target, loaders.getFirst(), unordered, threads, progress));
      progress.begin("building indexes", unordered.count());
      for (int tree = 0; tree < loaders.size(); tree++) {
        unordered.drain(tree, this::appendOrInsert);
        loaders.get(tree).flush();
      }
    }
  }

  private void scan(SourceScan scan) {
    progress.begin("reading rows", source.rowCountEstimate());
    reader.beginParallelReads();
    try (RowCursor rows =
        source.scan(reader, target.sourceOrder(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      target.countRows(scan.run(rows));
    } finally {
      reader.endParallelReads();
    }
  }

  private void appendOrInsert(int tree, byte[] key, byte[] value) {
    if (!loaders.get(tree).append(key, value)) {
      insert(tree, key, value);
    }
  }

  private void insert(int tree, byte[] key, byte[] value) {
    if (!loaders.get(tree).insert(key, value)) {
      throw target.duplicate(reader, target.trees().get(tree), key, value);
    }
  }

  /**
   * An upper bound on the undo records, of all tables, that the next {@link #catchUp} would read.
   */
  public long backlog() {
    return rowLog.endedRecords() - recordsSeen;
  }

  /** Applies the changes committed since the last call. Throws {@code DuplicateKey}. */
  public void catchUp(SortSpace space) {
    EngineTransaction older = reader;
    long seenBefore = recordsSeen;
    openReader();
    SortSpace half = new SortSpace(space.files(), space.memoryBytes() / 2);
    try (ExternalSorter keys = half.newSorter(1, progress);
        BuildThreads threads = new BuildThreads(1, progress, workerTasks);
        SortedRecords added = new SortedRecords(loaders.size(), half, threads, progress)) {
      progress.begin("reading the row log", rowLog.endedRecords() - seenBefore);
      collectChangedKeys(older.snapshot(), keys);
      if (keys.count() == 0) {
        return;
      }
      // All removals come first, because a unique key may have moved from one row to another.
      progress.begin("comparing changed rows", keys.count());
      byte[] previous = null;
      for (Iterator<ExternalSorter.Entry> sorted = keys.sorted(); sorted.hasNext(); ) {
        byte[] key = sorted.next().key();
        if (!Arrays.equals(key, previous)) {
          compare(new EncodedKey(key), older, added);
        }
        previous = key;
        progress.step();
      }
      progress.begin("applying changes", added.count());
      for (int tree = 0; tree < loaders.size(); tree++) {
        added.drain(tree, this::insert);
      }
      builtLsn = reader.snapshot();
    } finally {
      older.commit();
    }
  }

  private void collectChangedKeys(long olderSnapshot, ExternalSorter keys) {
    rowLog.forEachChange(
        olderSnapshot,
        reader.snapshot(),
        change -> {
          if (change.tableId() == source.def().id()) {
            keys.add(change.key(), NO_VALUE);
          }
          progress.step();
        });
  }

  /** Removes the records that a row has lost, and collects those that it has gained. */
  private void compare(EncodedKey key, EngineTransaction older, SortedRecords added) {
    Row oldRow = source.get(older, key, ReadMode.SNAPSHOT);
    Row newRow = source.get(reader, key, ReadMode.SNAPSHOT);
    target.countRows((newRow == null ? 0 : 1) - (oldRow == null ? 0 : 1));
    List<TreeRecord> before = records(oldRow);
    List<TreeRecord> after = records(newRow);
    for (TreeRecord record : before) {
      if (Collections.binarySearch(after, record) < 0) {
        loaders.get(record.tree).remove(record.key);
      }
    }
    for (TreeRecord record : after) {
      if (Collections.binarySearch(before, record) < 0) {
        added.collect(sink -> sink.accept(record.tree, record.key, record.value));
      }
    }
  }

  private List<TreeRecord> records(Row row) {
    List<TreeRecord> records = new ArrayList<>();
    if (row != null) {
      target.records(row, (tree, key, value) -> records.add(new TreeRecord(tree, key, value)));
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
