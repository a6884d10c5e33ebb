package io.polarj.engine.btree;

import io.polarj.engine.codec.KeyBounds;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;

/**
 * The ordered map behind an index: a {@link BTree} or an LSM tree. Keys are compared unsigned. A
 * store has one value per key; older row versions are in undo. A change of a key is atomic and
 * visible to all threads at once. Thread-safe.
 *
 * <p>The key space is divided into {@linkplain IndexLeaf leaves}, whose slots carry the row locks.
 * Changes are made under the leaf's latch and reported to a {@link LeafListener}.
 */
public interface IndexStore {
  /** In place of the length of a prefix: the whole value. */
  int WHOLE = Integer.MAX_VALUE;

  /** Decides under the leaf latch whether the key at that position of a batch is removed. */
  @FunctionalInterface
  interface RemovalTest {
    boolean removes(int position, byte[] value);
  }

  /** The arguments of one {@link #revise}. */
  record Revision(byte[] key, UnaryOperator<byte[]> function) implements KeyChange {
    @Override
    public byte[] apply(byte[] current) {
      return function.apply(current);
    }
  }

  int spaceId();

  /** Returns a copy of the value, or null if the key is absent. */
  byte[] get(byte[] key);

  /** Like {@link #get}, but a value in pages of its own may be cut after at least {@code bytes}. */
  default byte[] getPrefix(byte[] key, int bytes) {
    return get(key);
  }

  /**
   * Passes the value and the position of each key that is present to the consumer, which must not
   * use the store.
   */
  void getAll(List<byte[]> ascendingKeys, ObjIntConsumer<byte[]> values);

  /** The lowest key that is at least {@code from}, or null if there is none. */
  byte[] ceilingKey(byte[] from);

  /** A key that no record exceeds and that was once stored, or null if there is none. */
  default byte[] highestKey() {
    IndexCursor last = descending(null, null);
    return last.next() ? last.key() : null;
  }

  IndexCursor scan(KeyBounds bounds, boolean reverse);

  /** A scan that may cut its values as {@link #getPrefix} does. */
  default IndexCursor scanPrefixes(KeyBounds bounds, boolean reverse, int bytes) {
    return scan(bounds, reverse);
  }

  /**
   * Passes about one leaf from the start of a bounded range to the filter. Returns the key at which
   * the rest begins, or null at the end of the range.
   */
  default byte[] filterSome(KeyBounds range, ScanAhead ahead, LeafFilter filter) {
    return filter.apply(scan(range, false));
  }

  /** A key a few MiB of records above this one, or null if the store ends before. */
  byte[] partBoundary(byte[] from);

  /** Like {@link #scanPrefixes}, for a range up to a {@link #partBoundary} that is read whole. */
  default IndexCursor scanPart(KeyBounds bounds, int bytes) {
    return scanPrefixes(bounds, false, bytes);
  }

  /** Scans upwards from {@code low}, inclusive, to {@code high}, exclusive. Null is unbounded. */
  default IndexCursor ascending(byte[] low, byte[] high) {
    return scan(new KeyBounds(low, high), false);
  }

  /** Scans downwards from {@code high}, exclusive, to {@code low}, inclusive. Null is unbounded. */
  default IndexCursor descending(byte[] low, byte[] high) {
    return scan(new KeyBounds(low, high), true);
  }

  /**
   * Applies the modifier to the key under the exclusive leaf latch, in one mini-transaction to
   * which the modifier may add logical records. Returns the commit LSN, which is not durable yet,
   * or 0 if nothing was changed.
   */
  long modify(byte[] key, Modifier modifier);

  /**
   * Makes the changes in order, with one mtr for consecutive changes of one page. Returns the
   * position of the change that ended the batch, or its size.
   */
  int modifyAll(List<? extends KeyChange> changes);

  /**
   * Makes changes that never end a batch, {@code step} at a time. {@code beforeStep} runs without a
   * latch and may wait.
   */
  default void modifyInSteps(List<? extends KeyChange> changes, int step, Runnable beforeStep) {
    for (int from = 0; from < changes.size(); from += step) {
      beforeStep.run();
      modifyAll(changes.subList(from, Math.min(changes.size(), from + step)));
    }
  }

  /**
   * Whether rollback and purge can skip the key, because it is absent, or live and seen by every
   * snapshot. A store may always return false.
   */
  default boolean isSettled(byte[] key) {
    return false;
  }

  /**
   * Like {@link #modify}, for rollback and purge, which check no row locks. It may skip a
   * {@linkplain #isSettled settled} key.
   */
  default void revise(byte[] key, UnaryOperator<byte[]> revision) {
    modify(key, revision::apply);
  }

  /** As {@link #revise}, for keys in ascending order. A function may be applied more than once. */
  default void reviseAll(List<Revision> revisions) {
    revisions.forEach(revision -> revise(revision.key(), revision.function()));
  }

  /**
   * Stores a value without reading the old one. Returns false if the caller must use {@link
   * #modify}.
   */
  default boolean putIfUnlocked(byte[] key, byte[] value) {
    return false;
  }

  /** Delays a statement while the store's background work lags. No latch may be held. */
  void throttle();

  /** Waits for the cold store now, if an access to the short range would, so that it will not. */
  void prepareAccess(KeyBounds range);

  /** Whether the range is empty. A store may return false if latching a leaf is no slower. */
  default boolean isKnownEmpty(KeyBounds range) {
    return false;
  }

  /**
   * Applies the action to the page id of the key's leaf, which is not read. The leaf's parent is
   * latched meanwhile. Returns null if the leaf is not a page with a parent.
   */
  default <T> T withLeafId(byte[] key, LongFunction<T> action) {
    return null;
  }

  /** Removes those of the keys that are present and pass the test, as {@link #revise} would. */
  void removeAll(List<byte[]> ascendingKeys, RemovalTest test);

  /** Inserts a record. Returns false, and changes nothing, if the key exists. */
  default boolean insert(byte[] key, byte[] value) {
    return modify(key, current -> current == null ? value : current) != 0;
  }

  /** Inserts or replaces a record. Returns the commit LSN. */
  default long put(byte[] key, byte[] value) {
    return modify(key, _ -> value);
  }

  /** Removes a key. Returns false if it was absent. */
  default boolean remove(byte[] key) {
    return modify(key, _ -> null) != 0;
  }

  /** Begins to fill a store that no other thread uses. */
  IndexLoader loader();

  /** Latches the leaf for a point lookup of the key. Its fence keys may be missing. */
  IndexLeaf latchLeaf(byte[] key);

  /**
   * Latches the leaf where an ascending scan from the key begins; null means the first leaf. {@code
   * ahead} may be null.
   */
  IndexLeaf latchLeafFrom(byte[] key, ScanAhead ahead);

  /**
   * Latches the leaf where a descending scan below the key begins; null means the last leaf. {@code
   * ahead} may be null.
   */
  IndexLeaf latchLeafBelow(byte[] key, ScanAhead ahead);

  /**
   * Latches a leaf by its id. Returns null unless {@code stillLeaf} confirms, before and after it
   * is latched, that it is a leaf of this store. Its fence keys are known if it is empty.
   */
  IndexLeaf latchPage(long pageId, LongPredicate stillLeaf);

  /** Whether {@link #latchPage} needs no request to the cold store. */
  boolean isLocal(long pageId);

  /**
   * At startup: runs a step that restores the row locks from {@code first} to {@code last}, at the
   * latest before one of those keys is locked or written. With {@code gaps}, that includes the gaps
   * on both sides, and a null {@code last} is the end of the index. The step may be repeated, also
   * concurrently.
   */
  default void restoreLocks(byte[] first, byte[] last, boolean gaps, Runnable step) {
    step.run();
  }

  /** Notifies the store that a leaf has no row locks any more. It does not block. */
  default void unlocked(long pageId) {}

  /** Estimates the number of records in a range, without scanning it. */
  long estimate(byte[] low, byte[] high);

  /** Reads up to {@code count} evenly spaced leaves. */
  List<TreeSample.Leaf> sample(int count);

  /** The size of the store, which may be estimated from a {@link #sample}. */
  long storedBytes(List<TreeSample.Leaf> sample);

  /** Verifies the whole store and lists its pages. */
  TreeCheck.Report check(CheckListener listener);

  default TreeCheck.Report check() {
    return check(CheckListener.NONE);
  }
}
