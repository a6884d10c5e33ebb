package io.polarj.engine.lsm;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.CheckListener;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.KeyChange;
import io.polarj.engine.btree.LeafListener;
import io.polarj.engine.btree.Modifier;
import io.polarj.engine.btree.ScanAhead;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.btree.TreeSample;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.lsm.compaction.LsmMaintenance;
import io.polarj.engine.lsm.compaction.TreeMaintenance;
import io.polarj.engine.lsm.level.Levels;
import io.polarj.engine.lsm.level.LsmCheck;
import io.polarj.engine.lsm.level.LsmSample;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.lsm.lock.LatchedRange;
import io.polarj.engine.lsm.lock.LeafFinder;
import io.polarj.engine.lsm.lock.LeafLocks;
import io.polarj.engine.lsm.lock.LeafRecords;
import io.polarj.engine.lsm.lock.LockLeaf;
import io.polarj.engine.lsm.lock.LockLeaves;
import io.polarj.engine.lsm.lock.PostponedLocks;
import io.polarj.engine.lsm.lock.UnreportedMoves;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * An LSM tree as the store of an index. Writes go to a memtable, which is flushed to compressed
 * extents in L0 and compacted through L1 into L2. A removal writes a tombstone. Values must not be
 * empty. Thread-safe.
 *
 * <p>{@link Levels} holds the records, {@link LockLeaves} the latches and the slots for row locks,
 * and {@link TreeMaintenance} changes the shape.
 */
public final class LsmTree implements IndexStore {
  /** Bounds the time for which a batch excludes other writers from its range. */
  private static final int MAX_BATCH = 256;

  private final Levels levels;
  private final LeafListener locks;
  private final LockLeaves leaves;
  private final LeafFinder finder;
  private final PostponedLocks postponedLocks = new PostponedLocks();

  // Null on a replica.
  private final LsmMaintenance background;
  private final TreeMaintenance maintenance;

  LsmTree(Levels levels, LeafLocks locks, RecordFormat format, LsmMaintenance background) {
    this.levels = levels;
    this.locks = locks.listener();
    this.leaves = new LockLeaves(locks.hasLocks());
    this.finder = new LeafFinder(levels, leaves, this.locks);
    this.background = background;
    this.maintenance = background == null ? null : background.add(levels, format);
  }

  @Override
  public int spaceId() {
    return levels.location().spaceId();
  }

  @Override
  public byte[] get(byte[] key) {
    return levels.get(key);
  }

  @Override
  public byte[] getPrefix(byte[] key, int bytes) {
    return levels.get(key, bytes);
  }

  @Override
  public void getAll(List<byte[]> ascendingKeys, ObjIntConsumer<byte[]> values) {
    for (int i = 0; i < ascendingKeys.size(); i++) {
      byte[] value = get(ascendingKeys.get(i));
      if (value != null) {
        values.accept(value, i);
      }
    }
  }

  @Override
  public byte[] ceilingKey(byte[] from) {
    IndexCursor cursor = levels.scan(from, null, false, Levels.KEYS_ONLY);
    return cursor.next() ? cursor.key() : null;
  }

  @Override
  public byte[] highestKey() {
    return levels.read(Shape::highestKey);
  }

  @Override
  public IndexCursor scan(KeyBounds bounds, boolean reverse) {
    return scanPrefixes(bounds, reverse, WHOLE);
  }

  @Override
  public IndexCursor scanPrefixes(KeyBounds bounds, boolean reverse, int bytes) {
    return levels.scan(bounds.low(), bounds.high(), reverse, bytes);
  }

  @Override
  public byte[] partBoundary(byte[] from) {
    return levels.partBoundary(from);
  }

  @Override
  public void throttle() {
    background.throttle(maintenance);
  }

  @Override
  public void prepareAccess(KeyBounds range) {
    postponedLocks.restore(range);
    levels.fetch(range);
  }

  /** A scan is cheaper than creating a leaf. */
  @Override
  public boolean isKnownEmpty(KeyBounds range) {
    return !scanPrefixes(range, false, Levels.KEYS_ONLY).next();
  }

  @Override
  public long modify(byte[] key, Modifier modifier) {
    BTree.checkKey(key);
    postponedLocks.restore(key);
    try (LatchedRange leaf = finder.forKey(key, /* wholeGap= */ false)) {
      return leaf.modify(key, modifier);
    }
  }

  /** Returns false if the key may have row locks. */
  @Override
  public boolean putIfUnlocked(byte[] key, byte[] value) {
    BTree.checkKey(key);
    postponedLocks.restore(key);
    LockLeaf reserved = leaves.reserve(key, Keys.successor(key));
    if (reserved == null) {
      return false;
    }
    try {
      levels.write(key, value, _ -> {});
      return true;
    } finally {
      leaves.unlatch(reserved);
    }
  }

  @Override
  public int modifyAll(List<? extends KeyChange> changes) {
    changes.forEach(change -> postponedLocks.restore(change.key()));
    for (int next = 0; next < changes.size(); ) {
      int done = writeUnlocked(changes.subList(next, Math.min(changes.size(), next + MAX_BATCH)));
      if (done == 0) {
        modify(changes.get(next).key(), changes.get(next));
      }
      next += Math.max(1, done);
      if (changes.get(next - 1).endsBatch()) {
        return next - 1;
      }
    }
    return changes.size();
  }

  /**
   * Makes the leading changes whose keys ascend, have no row locks, and are absent or overwritten
   * blindly. Those go to the memtable leaf by leaf. Returns their number.
   */
  private int writeUnlocked(List<? extends KeyChange> changes) {
    byte[] first = changes.getFirst().key();
    if (leaves.covers(first)) {
      return 0;
    }
    int ascending = 1;
    while (ascending < changes.size()
        && Keys.compare(changes.get(ascending - 1).key(), changes.get(ascending).key()) < 0) {
      ascending++;
    }
    LockLeaf reserved = leaves.reserve(first, Keys.successor(changes.get(ascending - 1).key()));
    if (reserved == null) {
      return 0;
    }
    try {
      List<? extends KeyChange> batch =
          changes.stream()
              .limit(ascending)
              .takeWhile(change ->
                  Keys.below(change.key(), reserved.high)
                      && (change.isBlind() || get(change.key()) == null))
              .toList();
      return Math.min(batch.size(), levels.writeAll(batch, reserved.id) + 1);
    } finally {
      leaves.unlatch(reserved);
    }
  }

  /** The keys that only the cold store can have: see {@code SettledExtents}. */
  @Override
  public boolean isSettled(byte[] key) {
    return levels.read(shape -> shape.needsColdStore(key));
  }

  /**
   * Reads the key's neighbours only if it moves slots that are in use, and never from the cold
   * store.
   */
  @Override
  public void revise(byte[] key, UnaryOperator<byte[]> revision) {
    if (isSettled(key)) {
      return;
    }
    LockLeaf leaf = finder.latchKey(key);
    try {
      byte[] current = levels.get(key);
      byte[] wanted = revision.apply(current);
      if (wanted != current) {
        write(leaf, key, wanted, (current == null || wanted == null) && leaves.hasLocks(leaf));
      }
    } finally {
      leaves.unlatch(leaf);
    }
  }

  private void write(LockLeaf leaf, byte[] key, byte[] value, boolean movesLocks) {
    LeafRecords known = leaf.knownRecords();
    if (known != null || (movesLocks && finder.isLocal(leaf))) {
      new LatchedRange(levels, leaves, locks, leaf, known).modify(key, _ -> value);
    } else {
      levels.write(
          key,
          value,
          _ -> {
            if (movesLocks) {
              leaf.unreported =
                  Objects.requireNonNullElseGet(leaf.unreported, UnreportedMoves::new);
              leaf.unreported.add(key, value != null);
            }
          });
    }
  }

  @Override
  public void restoreLocks(byte[] first, byte[] last, boolean gaps, Runnable step) {
    if (!levels.shape().level2().hasColdExtents()) {
      step.run();
    } else if (gaps) {
      postponedLocks.add(levels.read(shape -> shape.withGaps(first, last)), step);
    } else {
      postponedLocks.add(new KeyBounds(first, Keys.successor(last)), step);
    }
  }

  @Override
  public void removeAll(List<byte[]> ascendingKeys, RemovalTest test) {
    for (int i = 0; i < ascendingKeys.size(); i++) {
      int position = i;
      revise(
          ascendingKeys.get(i),
          value -> value != null && test.removes(position, value) ? null : value);
    }
  }

  @Override
  public IndexLoader loader() {
    return maintenance.loader();
  }

  @Override
  public IndexLeaf latchLeaf(byte[] key) {
    postponedLocks.restore(key);
    return finder.forKey(key, /* wholeGap= */ true);
  }

  @Override
  public IndexLeaf latchLeafFrom(byte[] key, ScanAhead ahead) {
    return withLocksRestored(() -> finder.from(key, ahead));
  }

  @Override
  public IndexLeaf latchLeafBelow(byte[] key, ScanAhead ahead) {
    return withLocksRestored(() -> finder.below(key, ahead));
  }

  private IndexLeaf withLocksRestored(Supplier<LatchedRange> latching) {
    while (true) {
      LatchedRange leaf = latching.get();
      KeyBounds range = leaf.range();
      if (!postponedLocks.concern(range)) {
        return leaf;
      }
      leaf.close();
      postponedLocks.restore(range);
    }
  }

  /** The id of a leaf is never reused, so it is valid for as long as the leaf exists. */
  @Override
  public IndexLeaf latchPage(long pageId, LongPredicate stillLeaf) {
    return stillLeaf.test(pageId) ? finder.byId(pageId) : null;
  }

  @Override
  public boolean isLocal(long pageId) {
    LockLeaf leaf = leaves.latch(pageId);
    if (leaf == null) {
      return true;
    }
    try {
      return finder.isLocal(leaf);
    } finally {
      leaves.unlatch(leaf);
    }
  }

  @Override
  public void unlocked(long pageId) {
    leaves.unlocked(pageId);
  }

  @Override
  public long estimate(byte[] low, byte[] high) {
    return levels.read(shape -> shape.estimate(low, high));
  }

  @Override
  public List<TreeSample.Leaf> sample(int count) {
    return levels.read(shape -> LsmSample.leaves(shape, count));
  }

  /** The background work must be {@linkplain LsmMaintenance#paused paused}. */
  @Override
  public TreeCheck.Report check(CheckListener listener) {
    return new LsmCheck(levels, listener).run();
  }

  /** The size of the memtables and the extents. */
  @Override
  public long storedBytes(List<TreeSample.Leaf> sample) {
    return levels.read(Shape::storedBytes);
  }

  Levels levels() {
    return levels;
  }

  LockLeaves leaves() {
    return leaves;
  }

  void manifestChanged() {
    levels.manifestChanged();
  }

  void close() {
    if (background != null) {
      background.remove(maintenance);
    }
    levels.manifest().forget();
    Shape shape = levels.loadedShape();
    if (shape != null) {
      shape.tombstoneRanges().close();
      shape
          .memtables()
          .forEach(memtable -> levels.location().latches().remove(memtable.tree().indexId()));
    }
  }
}
