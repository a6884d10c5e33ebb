package io.polarj.engine.lsm.lock;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.LeafListener;
import io.polarj.engine.btree.ScanAhead;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.level.Levels;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Latches the {@link LockLeaf} for an access, and chooses the range of a new one. A leaf of one key
 * needs only a point lookup. A window begins just after a record and ends just after another, so
 * that its gaps are those of a B+tree. Cold blocks are fetched before the latch is kept, so that a
 * stalled store delays no other user of the leaf. Thread-safe.
 */
public final class LeafFinder {
  /**
   * Beyond this many leaves of one key, locked records get windows. The lock memory of a large
   * transaction then grows with the part of the index that it touches, as in a B+tree.
   */
  private static final int MAX_POINTS = 4096;

  /** The farthest record of a descending window only provides its fence. */
  private static final int MIN_WINDOW_RECORDS = 2;

  private static final int MIN_SCAN_RECORDS = 8;
  private static final int MAX_WINDOW_RECORDS = 256;
  private static final int MAX_WINDOW_BYTES = 256 << 10;

  private final Levels levels;
  private final LockLeaves leaves;
  private final LeafListener locks;

  public LeafFinder(Levels levels, LockLeaves leaves, LeafListener locks) {
    this.locks = locks;
    this.levels = levels;
    this.leaves = leaves;
  }

  /** With {@code wholeGap}, the leaf of an absent key covers the gap around it. */
  public LatchedRange forKey(byte[] key, boolean wholeGap) {
    LatchedRange leaf = open(() -> latchKey(key));
    boolean absent = leaf.count() == 0;
    if (!leaf.isPoint() || (absent && !wholeGap)) {
      return leaf;
    }
    boolean crowded = leaves.points() > MAX_POINTS;
    if (!absent && !crowded) {
      return leaf;
    }
    leaf.close();
    int reach = crowded ? MAX_WINDOW_RECORDS / 2 : 1;
    return window(
        key, false, () -> new KeyBounds(lowFence(key, reach, null), highFence(key, reach, null)));
  }

  /** Latches the leaf that covers the key, or else a new one for that key. Reads nothing. */
  public LockLeaf latchKey(byte[] key) {
    return leaves.latch(
        key, false, LockLeaf.Kind.POINT, () -> new KeyBounds(key, Keys.successor(key)));
  }

  public LatchedRange from(byte[] key, ScanAhead ahead) {
    byte[] start = Objects.requireNonNullElse(key, Keys.LOWEST);
    return window(
        start,
        false,
        () ->
            new KeyBounds(
                lowFence(start, 1, null), highFence(start, scanRecords(ahead), end(ahead))));
  }

  public LatchedRange below(byte[] key, ScanAhead ahead) {
    return window(
        key,
        true,
        () ->
            new KeyBounds(
                lowFence(key, scanRecords(ahead), end(ahead)),
                key == null ? null : highFence(key, 1, null)));
  }

  /** Returns null if the leaf no longer exists. */
  public LatchedRange byId(long id) {
    return open(() -> leaves.latch(id));
  }

  private LatchedRange window(byte[] key, boolean below, Supplier<KeyBounds> proposal) {
    return open(() -> leaves.latch(key, below, LockLeaf.Kind.WINDOW, proposal));
  }

  /** Returns null if {@code latching} does. */
  private LatchedRange open(Supplier<LockLeaf> latching) {
    for (boolean fetched = false; ; fetched = true) {
      LockLeaf leaf = latching.get();
      if (leaf == null) {
        return null;
      }
      try {
        LeafRecords known = leaf.knownRecords();
        if (known != null || fetched || isLocal(leaf)) {
          return new LatchedRange(levels, leaves, locks, leaf, known);
        }
      } catch (RuntimeException | Error e) {
        leaves.unlatch(leaf);
        throw e;
      }
      KeyBounds range = leaf.range();
      leaves.unlatch(leaf);
      levels.fetch(range);
    }
  }

  /** Whether the records of a latched leaf can be read without a request to the cold store. */
  public boolean isLocal(LockLeaf leaf) {
    return !levels.shape().level2().hasColdExtents()
        || leaf.knownRecords() != null
        || levels.read(shape ->
            (leaf.kind == LockLeaf.Kind.POINT && !shape.needsColdStore(leaf.low))
                || shape.level2().isLocal(leaf.range()));
  }

  /** The windows of a scan double for as long as it uses them up. */
  private static int scanRecords(ScanAhead ahead) {
    return ahead == null
        ? MIN_WINDOW_RECORDS
        : (int)
            Math.min(
                MAX_WINDOW_RECORDS,
                (long) MIN_SCAN_RECORDS << Math.min(ahead.leavesFinished(), Integer.SIZE));
  }

  private static byte[] end(ScanAhead ahead) {
    return ahead == null ? null : ahead.end();
  }

  /**
   * Just after the record that is {@code count} records below the key, or the second past the end.
   */
  private byte[] lowFence(byte[] key, int count, byte[] end) {
    int[] pastEnd = {0};
    byte[] record =
        advance(
            levels.scan(null, key, true, Levels.KEYS_ONLY),
            count,
            found -> end != null && Keys.below(found, end) && ++pastEnd[0] == 2);
    return record == null ? Keys.LOWEST : Keys.successor(record);
  }

  /**
   * Just after the record that is {@code count} records from the key on, or the first past the end.
   */
  private byte[] highFence(byte[] key, int count, byte[] end) {
    byte[] record =
        advance(
            levels.scan(key, null, false, Levels.KEYS_ONLY),
            count,
            found -> !Keys.below(found, end));
    return record == null ? null : Keys.successor(record);
  }

  /** The key at which a window is large enough, or null if the index ends before it. */
  private static byte[] advance(IndexCursor cursor, int count, Predicate<byte[]> isLast) {
    long bytes = 0;
    for (int passed = 1; cursor.next(); passed++) {
      bytes += cursor.key().length + cursor.value().length;
      if (passed >= count
          || (passed > 1 && bytes >= MAX_WINDOW_BYTES)
          || isLast.test(cursor.key())) {
        return cursor.key();
      }
    }
    return null;
  }
}
