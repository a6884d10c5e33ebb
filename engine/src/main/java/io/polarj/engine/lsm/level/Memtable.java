package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeSample;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.page.PageLayout;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * The newest records of an LSM tree, in a small B+tree. Its pages are in the buffer pool and its
 * log is ordinary redo. Thread-safe.
 */
public final class Memtable {
  private static final int RECORD_OVERHEAD_BYTES = 8;
  private static final int SAMPLED_LEAVES = 8;

  private final long id;
  private final BTree tree;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong tombstones = new AtomicLong();

  public Memtable(TreeLocation location, long id, int rootPageNo) {
    this.id = id;
    this.tree =
        new BTree(
            location.mtrs(),
            location.latches(),
            location.spaceId(),
            rootPageNo,
            treeId(location.indexId(), id));
  }

  /**
   * The id in the B+tree's pages. It differs for each memtable, so a reader detects a page that has
   * been freed or reused.
   */
  public static long treeId(long indexId, long memtableId) {
    return memtableId << Integer.SIZE | indexId;
  }

  public long id() {
    return id;
  }

  public BTree tree() {
    return tree;
  }

  /** The approximate size of the records. Only the primary knows it. */
  public long bytes() {
    return bytes.get();
  }

  public long tombstones() {
    return tombstones.get();
  }

  /** Accounts for a change. A value is null if the memtable has no record of the key. */
  void count(byte[] key, byte[] before, byte[] after) {
    bytes.addAndGet(recordBytes(key, after) - recordBytes(key, before));
    int added = tombstoneCount(after) - tombstoneCount(before);
    if (added != 0) {
      tombstones.addAndGet(added);
    }
  }

  private static long recordBytes(byte[] key, byte[] value) {
    return value == null ? 0 : RECORD_OVERHEAD_BYTES + (long) key.length + value.length;
  }

  private static int tombstoneCount(byte[] value) {
    return value != null && Tombstone.is(value) ? 1 : 0;
  }

  /** Estimates the counts of a memtable that this node did not fill. */
  public void countFromSample() {
    bytes.set(sampledBytes());
    tombstones.set(extrapolate(entry -> tombstoneCount(entry.value())));
  }

  long sampledBytes() {
    return extrapolate(entry ->
        (long) entry.overflowPages() * PageLayout.PAGE_BYTES
            + recordBytes(entry.key(), entry.value()));
  }

  private long extrapolate(ToLongFunction<TreeSample.Entry> measure) {
    return Math.round(
        tree.sample(SAMPLED_LEAVES).stream()
            .mapToDouble(leaf -> leaf.weight() * leaf.entries().stream().mapToLong(measure).sum())
            .sum());
  }
}
