package io.polarj.engine.alter;

import io.polarj.engine.alter.BuildState.Stage;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.trx.ReadView;
import io.polarj.platform.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The sorted records that a long build has not merged into its trees yet. Each stage of the scan
 * leaves one run per tree. A run is a B+tree in a file of the build, so it survives a crash, and
 * follows the writers like the trees. Not thread-safe.
 */
@NullMarked
final class StoredRuns {
  private static final int LONG_VALUE_BYTES = 64 << 10;

  private final BuildCheckpoint checkpoint;
  private final int trees;
  private final List<Stage> stages = new ArrayList<>();
  private int file;
  private int mergedTrees;
  private byte @Nullable [] mergedKey;
  private long mergedRecords;

  /** The trees below {@code firstTree} receive their records directly. */
  StoredRuns(BuildCheckpoint checkpoint, int firstTree, int trees) {
    this.checkpoint = checkpoint;
    this.trees = trees;
    mergedTrees = firstTree;
    checkpoint
        .inherited()
        .ifPresent(state -> {
          stages.addAll(state.stages());
          file = state.runFile();
          mergedTrees = state.mergedTrees();
          mergedKey = state.mergedKey();
          mergedRecords = state.mergedRecords();
        });
  }

  void save(List<ReadView> views, long[] rows) {
    checkpoint.save(
        new BuildState(
            views,
            Arrays.stream(rows).boxed().toList(),
            file,
            List.copyOf(stages),
            mergedTrees,
            mergedKey,
            mergedRecords));
  }

  boolean isEmpty() {
    return stages.isEmpty();
  }

  boolean scanHasEnded() {
    return !isEmpty() && scannedKey() == null;
  }

  /** The scan continues above this source key, or from the start if it is null. */
  byte @Nullable [] scannedKey() {
    return isEmpty() ? null : stages.getLast().lastKey();
  }

  boolean hasScanned(byte[] sourceKey) {
    return !isEmpty() && isUpTo(sourceKey, scannedKey());
  }

  private static boolean isUpTo(byte[] key, byte @Nullable [] last) {
    return last == null || Arrays.compareUnsigned(key, last) <= 0;
  }

  /**
   * Stores the records of the rows up to that source key, or to the end if it is null. A record
   * that repeats a key goes to {@code duplicates}.
   */
  void addStage(byte @Nullable [] lastKey, SortedRecords records, BuildTarget.Sink duplicates) {
    List<Integer> roots = new ArrayList<>();
    for (int tree = 0; tree < trees; tree++) {
      Invariant.check(
          tree >= mergedTrees || records.count(tree) == 0, "D5", "a copy has changed a key");
      roots.add(tree < mergedTrees ? 0 : store(tree, records, duplicates));
    }
    stages.add(new Stage(lastKey, roots));
  }

  private int store(int tree, SortedRecords records, BuildTarget.Sink duplicates) {
    if (file == 0) {
      file = checkpoint.createRunFile();
    }
    int root = checkpoint.createRun(file);
    IndexLoader loader = checkpoint.run(file, root).loader();
    byte[][] previous = new byte[1][];
    records.drain(
        tree,
        (_, key, value) -> {
          if (Arrays.equals(key, previous[0])) {
            duplicates.accept(tree, key, value);
          } else {
            loader.append(key, value);
          }
          previous[0] = key;
        });
    loader.flush();
    return root;
  }

  /** The run that holds a record of a scanned row, or null if the tree itself does. */
  @Nullable BTree runOf(byte[] sourceKey, int tree, byte[] key) {
    if (tree < mergedTrees
        || (tree == mergedTrees && mergedKey != null && isUpTo(key, mergedKey))) {
      return null;
    }
    Stage stage =
        stages.stream().filter(each -> isUpTo(sourceKey, each.lastKey())).findFirst().orElseThrow();
    return checkpoint.run(file, stage.runRoots().get(tree));
  }

  /** The tree that is merged next. It equals the number of trees once all are complete. */
  int mergingTree() {
    return mergedTrees;
  }

  /** Records that the tree has the records up to a key. A null or lower key changes nothing. */
  void mergedUpTo(byte @Nullable [] key) {
    if (key != null && (mergedKey == null || !isUpTo(key, mergedKey))) {
      mergedKey = key;
    }
  }

  /** About how many records the finished stages have merged into the current tree. */
  long mergedRecords() {
    return mergedRecords;
  }

  void stageIsMerged(long records) {
    mergedRecords += records;
  }

  void treeIsMerged() {
    mergedKey = null;
    mergedRecords = 0;
    if (++mergedTrees == trees) {
      file = 0;
    }
  }

  /** The records of each run that the tree lacks. */
  List<Supplier<Iterator<RunMerge.Entry>>> unmerged() {
    byte[] from = mergedKey == null ? null : Arrays.copyOf(mergedKey, mergedKey.length + 1);
    return stages.stream()
        .map(stage -> checkpoint.run(file, stage.runRoots().get(mergedTrees)))
        .<Supplier<Iterator<RunMerge.Entry>>>map(run -> () -> records(run, from))
        .toList();
  }

  /** The merge holds records of all runs at once, so long values stay in their trees. */
  private static Iterator<RunMerge.Entry> records(BTree run, byte @Nullable [] from) {
    IndexCursor cursor = run.scanPrefixes(new KeyBounds(from, null), false, LONG_VALUE_BYTES);
    return Stream.iterate(cursor, IndexCursor::next, UnaryOperator.identity())
        .map(at -> {
          byte[] start = at.value();
          return new RunMerge.Entry(at.key(), start, start.length < LONG_VALUE_BYTES ? null : run);
        })
        .iterator();
  }
}
