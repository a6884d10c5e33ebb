package io.polarj.engine.btree;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ObjIntConsumer;

/**
 * A B+tree that maps byte keys, compared unsigned, to byte values. Keys have up to {@link
 * #MAX_KEY_BYTES} and values up to {@link #MAX_VALUE_BYTES}. Values above 4000 bytes are stored in
 * overflow pages. The root never changes its page number.
 *
 * <p>A change of a key takes effect atomically, in one mini-transaction, and is visible to all
 * threads at once. The tree never waits for a row lock. This object holds no state of the tree, so
 * there may be several for one tree. Thread-safe.
 *
 * <p>Latches are taken in this order: the leaf structure latch, the tree latch (both in {@link
 * TreeLatches}), tree pages from the root down, overflow pages, the tablespace header.
 *
 * <pre>
 * Operation                     Tree latch               Page latches
 * read                          shared, for the descent  coupled; the leaf shared
 * write within a leaf           shared, for the descent  coupled; the leaf exclusive
 * leaf split or merge           shared                   parent, leaves and next leaf exclusive
 * inner split or merge, height  exclusive                the path from the root exclusive
 * </pre>
 *
 * <p>A write tries the last three rows in turn until one has enough space ({@link TreeWrite}). It
 * releases all latches in between, so each attempt reads the record again.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A descent latches a child before it releases the parent. A leaf split or merge holds the
 *       parent exclusively, so a descent always arrives at the leaf that covers its key.
 *   <li>A thread that holds a leaf waits for another node of the tree only during a structure
 *       change. Outside its own parent, a leaf split or merge waits only for the next leaf to the
 *       right, and latches that leaf last. There is thus no cycle of latch waits.
 *   <li>Cursors never follow sibling links. They descend again with the leaf's fence key, and hold
 *       no latch in between.
 *   <li>A descent to a leaf loads an uncached leaf with no latch held, and then starts over.
 *   <li>Every split or merge is one redo group that is marked as a structure change. On a replica,
 *       a descent starts over if a page has changed before it has reached the next (R4).
 *   <li>A split allocates its pages before it changes the tree, so running out of space leaves the
 *       tree intact.
 * </ul>
 */
public final class BTree implements IndexStore {
  public static final int MAX_KEY_BYTES = NodeLayout.MAX_KEY;
  public static final int MAX_VALUE_BYTES = OverflowChain.MAX_VALUE;
  public static final int MAX_INLINE_BYTES = NodeLayout.MAX_INLINE;

  private final TreeContext tree;
  private final TreeSearch search;

  public BTree(MtrSource mtrs, TreeLatches latches, int spaceId, int rootPageNo, long indexId) {
    this(mtrs, latches, spaceId, rootPageNo, indexId, LeafListener.NONE);
  }

  /** {@code listener} is notified of the changes made through this object, except bulk appends. */
  public BTree(
      MtrSource mtrs,
      TreeLatches latches,
      int spaceId,
      int rootPageNo,
      long indexId,
      LeafListener listener) {
    this.tree =
        new TreeContext(
            mtrs,
            latches.of(indexId),
            latches.leafStructureOf(indexId),
            spaceId,
            rootPageNo,
            indexId,
            listener);
    this.search = new TreeSearch(tree);
  }

  /** Creates an empty tree in the mini-transaction and returns its root page number. */
  public static int create(Mtr mtr, int spaceId, long indexId) {
    return PageId.pageNo(NodeEdit.create(mtr, spaceId, indexId, 0).pageId());
  }

  public long indexId() {
    return tree.indexId();
  }

  @Override
  public int spaceId() {
    return tree.spaceId();
  }

  public int rootPageNo() {
    return tree.rootPageNo();
  }

  @Override
  public byte[] get(byte[] key) {
    return getPrefix(key, WHOLE);
  }

  @Override
  public byte[] getPrefix(byte[] key, int bytes) {
    return tree.mtrs()
        .read(mtr -> {
          PageRef leaf = search.leaf(mtr, key, Latch.SHARED);
          int slot = NodeSearch.find(leaf, key);
          if (slot < 0) {
            return null;
          }
          byte[] stored = NodeLayout.storedValue(leaf, slot);
          return NodeLayout.overflow(leaf, NodeLayout.record(leaf, slot))
              ? new OverflowChain(tree).readPrefix(mtr, stored, bytes)
              : stored;
        });
  }

  /** A B+tree has no background work. */
  @Override
  public void throttle() {}

  /** A B+tree is never in the cold store. */
  @Override
  public void prepareAccess(KeyBounds range) {}

  @Override
  public boolean isLocal(long pageId) {
    return true;
  }

  @Override
  public long storedBytes(List<TreeSample.Leaf> sample) {
    double pages = 0;
    for (TreeSample.Leaf leaf : sample) {
      pages +=
          leaf.weight()
              * (1 + leaf.entries().stream().mapToLong(TreeSample.Entry::overflowPages).sum());
    }
    return Math.round(pages) * PageLayout.PAGE_BYTES;
  }

  @Override
  public <T> T withLeafId(byte[] key, LongFunction<T> action) {
    return tree.mtrs().read(mtr -> search.withLeafId(mtr, key, action));
  }

  @Override
  public LatchedLeaf latchLeaf(byte[] key) {
    return LatchedLeaf.open(
        tree, mtr -> new TreeSearch.Leaf(search.leaf(mtr, key, Latch.SHARED), null, null));
  }

  @Override
  public LatchedLeaf latchLeafFrom(byte[] key, ScanAhead ahead) {
    return LatchedLeaf.open(
        tree,
        mtr -> search.leafFrom(mtr, key, Latch.SHARED, ahead == null ? null : ahead.prefetch));
  }

  @Override
  public LatchedLeaf latchLeafBelow(byte[] key, ScanAhead ahead) {
    return LatchedLeaf.open(
        tree, mtr -> search.leafBelow(mtr, key, ahead == null ? null : ahead.prefetch));
  }

  @Override
  public LatchedLeaf latchPage(long pageId, LongPredicate stillLeaf) {
    return LatchedLeaf.open(
        tree,
        mtr -> {
          PageRef page = stillLeaf.test(pageId) ? mtr.fix(pageId, Latch.SHARED) : null;
          return page != null && stillLeaf.test(pageId)
              ? new TreeSearch.Leaf(page, null, null)
              : null;
        });
  }

  @Override
  public byte[] partBoundary(byte[] from) {
    return scan(KeyBounds.ALL, false).partBoundary(from);
  }

  @Override
  public byte[] ceilingKey(byte[] from) {
    byte[] position = from;
    while (true) {
      try (LatchedLeaf leaf = latchLeafFrom(position, null)) {
        int slot = leaf.lowerBound(position);
        if (slot < leaf.count()) {
          return leaf.key(slot);
        }
        position = leaf.highFence();
      }
      if (position == null) {
        return null;
      }
    }
  }

  /** Replaces the value of a key with one of any length. Returns false if the key is absent. */
  public boolean update(byte[] key, byte[] value) {
    return modify(key, current -> current == null ? null : value) != 0;
  }

  @Override
  public long modify(byte[] key, Modifier modifier) {
    checkKey(key);
    return new TreeWrite(tree, search, key, modifier).run();
  }

  /** Ascending keys also get read-ahead. */
  @Override
  public int modifyAll(List<? extends KeyChange> changes) {
    return batchOf(changes).modify(changes);
  }

  /** The steps share one batch, so that its read-ahead continues into the next step. */
  @Override
  public void modifyInSteps(List<? extends KeyChange> changes, int step, Runnable beforeStep) {
    TreeBatch batch = batchOf(changes);
    for (int from = 0; from < changes.size(); from += step) {
      beforeStep.run();
      batch.modify(changes.subList(0, Math.min(changes.size(), from + step)));
    }
  }

  private TreeBatch batchOf(List<? extends KeyChange> changes) {
    List<byte[]> keys = changes.stream().map(KeyChange::key).toList();
    keys.forEach(BTree::checkKey);
    return new TreeBatch(tree, search, keys);
  }

  @Override
  public void reviseAll(List<Revision> revisions) {
    modifyAll(revisions);
  }

  @Override
  public void removeAll(List<byte[]> ascendingKeys, RemovalTest test) {
    new TreeBatch(tree, search, ascendingKeys).remove(test);
  }

  @Override
  public void getAll(List<byte[]> ascendingKeys, ObjIntConsumer<byte[]> values) {
    new TreeBatch(tree, search, ascendingKeys).read(values);
  }

  @Override
  public TreeCursor ascending(byte[] low, byte[] high) {
    return new TreeCursor(tree, search, low, high, false, WHOLE);
  }

  @Override
  public TreeCursor descending(byte[] low, byte[] high) {
    return new TreeCursor(tree, search, low, high, true, WHOLE);
  }

  @Override
  public TreeCursor scan(KeyBounds bounds, boolean reverse) {
    return scanPrefixes(bounds, reverse, WHOLE);
  }

  @Override
  public TreeCursor scanPrefixes(KeyBounds bounds, boolean reverse, int bytes) {
    return new TreeCursor(tree, search, bounds.low(), bounds.high(), reverse, bytes);
  }

  @Override
  public byte[] filterSome(KeyBounds range, ScanAhead ahead, LeafFilter filter) {
    return filter.apply(tree, search, range, ahead);
  }

  @Override
  public TreeCursor scanPart(KeyBounds bounds, int bytes) {
    return TreeCursor.ofPart(tree, search, bounds.low(), bounds.high(), bytes);
  }

  /** Estimates the number of records in a range with a few dives. Exact within two leaves. */
  @Override
  public long estimate(byte[] low, byte[] high) {
    return new TreeEstimate(tree, search).records(low, high);
  }

  @Override
  public List<TreeSample.Leaf> sample(int count) {
    return new TreeSample(tree, search).leaves(count);
  }

  /**
   * Appends records page by page, for an index build. They must be in ascending order and above
   * every key of the tree. Leaves are filled to {@code fillPercent}, 50 to 100. Returns the number
   * of records.
   */
  public long bulkAppend(Iterator<Map.Entry<byte[], byte[]>> sorted, int fillPercent) {
    return new BulkAppend(tree, search, fillPercent).run(sorted);
  }

  @Override
  public IndexLoader loader() {
    return new BatchLoader(this);
  }

  @Override
  public TreeCheck.Report check(CheckListener listener) {
    return new TreeCheck(tree, search, listener).run();
  }

  /** The bytes of overflow pages that a value of this length takes. */
  public static long overflowBytes(int length) {
    return length > NodeLayout.MAX_INLINE
        ? (long) Math.ceilDiv(length, OverflowChain.PAGE_DATA) * PageLayout.PAGE_BYTES
        : 0;
  }

  /** The bytes that a value of this length takes in its leaf. */
  public static int leafBytes(int length) {
    return length > NodeLayout.MAX_INLINE ? OverflowChain.REFERENCE_BYTES : length;
  }

  /** Throws {@code TooLarge}. */
  public static void checkKey(byte[] key) {
    if (key.length > MAX_KEY_BYTES) {
      throw new EngineException.TooLarge(
          "key of " + key.length + " bytes; the maximum is " + MAX_KEY_BYTES);
    }
  }

  /** Throws {@code TooLarge}. */
  public static void checkValue(byte[] value) {
    if (value.length > MAX_VALUE_BYTES) {
      throw new EngineException.TooLarge(
          "value of " + value.length + " bytes; the maximum is " + MAX_VALUE_BYTES);
    }
  }
}
