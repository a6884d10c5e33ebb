package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.LatchedLeaf;
import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.page.PageId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The stored form of the change buffer: a B+tree in the dictionary's tablespace.
 *
 * <pre>
 * key    u64 page id, u64 base LSN, u32 sequence number (big-endian)
 * value  u8 kind, the index entry's value, the index entry's key
 * </pre>
 *
 * A change counts only while its leaf has exactly the base LSN. The merge changes that LSN, and so
 * retires all of the leaf's changes atomically. Thread-safe.
 */
final class ChangeTree {
  private static final long INDEX_ID = 2;
  private static final int KEY_BYTES = 20;
  private static final int ENTRY_KEY = 1 + LeafChange.VALUE_BYTES;
  private static final List<LeafChange.Kind> KINDS = List.of(LeafChange.Kind.values());

  private final BTree tree;

  ChangeTree(MtrSource mtrs, TreeLatches latches, int rootPageNo) {
    tree = new BTree(mtrs, latches, Tablespaces.DICTIONARY, rootPageNo, INDEX_ID);
  }

  /** Returns the root page number of a new, empty tree. */
  static int create(Mtr mtr) {
    return BTree.create(mtr, Tablespaces.DICTIONARY, INDEX_ID);
  }

  /** Whether the page is a leaf of a table that can have changes here. */
  static boolean covers(PageRef page) {
    return PageId.space(page.pageId()) != Tablespaces.DICTIONARY && LeafChange.appliesTo(page);
  }

  private static byte[] key(long pageId, long baseLsn, int sequence) {
    return ByteBuffer.allocate(KEY_BYTES).putLong(pageId).putLong(baseLsn).putInt(sequence).array();
  }

  /** Returns the number of bytes stored. */
  int add(long pageId, long baseLsn, int sequence, LeafChange change) {
    byte[] value =
        ByteBuffer.allocate(ENTRY_KEY + change.key().length)
            .put((byte) KINDS.indexOf(change.kind()))
            .put(change.value())
            .put(change.key())
            .array();
    if (!tree.insert(key(pageId, baseLsn, sequence), value)) {
      throw corrupt(pageId, "has the sequence number " + sequence + " twice");
    }
    return KEY_BYTES + value.length;
  }

  /** The changes that the latched leaf lacks, in order. */
  List<LeafChange> changesOf(PageRef leaf) {
    long pageId = leaf.pageId();
    List<LeafChange> changes = new ArrayList<>();
    scan(
        key(pageId, leaf.lsn(), 0),
        key(pageId, leaf.lsn() + 1, 0),
        (node, slot) -> changes.add(decode(pageId, node.value(slot))));
    return changes;
  }

  private static LeafChange decode(long pageId, byte[] value) {
    if (value.length < ENTRY_KEY || value[0] < 0 || value[0] >= KINDS.size()) {
      throw corrupt(pageId, "has a malformed change");
    }
    return new LeafChange(
        KINDS.get(value[0]),
        Arrays.copyOfRange(value, ENTRY_KEY, value.length),
        Arrays.copyOfRange(value, 1, ENTRY_KEY));
  }

  /** Removes the page's changes with a base below the LSN. Returns the number of bytes removed. */
  long removeBelow(long pageId, long lsn) {
    List<byte[]> keys = new ArrayList<>();
    long[] bytes = {0};
    scan(
        key(pageId, 0, 0),
        key(pageId, lsn, 0),
        (node, slot) -> {
          keys.add(node.key(slot));
          bytes[0] += KEY_BYTES + node.value(slot).length;
        });
    tree.removeAll(keys, (_, _) -> true);
    return bytes[0];
  }

  /** Whether the page has changes with a base above the LSN, which means that it is outdated. */
  boolean hasChangesAbove(long pageId, long lsn) {
    return pageOf(tree.ceilingKey(key(pageId, lsn + 1, 0))) == pageId;
  }

  /** The lowest page id from {@code from} on that has changes, or {@link PageId#NONE}. */
  long nextPage(long from) {
    return pageOf(tree.ceilingKey(key(from, 0, 0)));
  }

  private static long pageOf(byte[] key) {
    return key == null ? PageId.NONE : ByteBuffer.wrap(key).getLong();
  }

  private void scan(byte[] low, byte[] high, ObjIntConsumer<LatchedLeaf> visitor) {
    for (byte[] from = low; from != null && Arrays.compareUnsigned(from, high) < 0; ) {
      try (LatchedLeaf node = tree.latchLeafFrom(from, null)) {
        int end = node.lowerBound(high);
        for (int slot = node.lowerBound(from); slot < end; slot++) {
          visitor.accept(node, slot);
        }
        from = node.highFence();
      }
    }
  }

  TreeCheck.Report check() {
    return tree.check();
  }

  static EngineException.Corruption corrupt(long pageId, String problem) {
    return new EngineException.Corruption(
        "the change buffer of page %d of %s %s; drop and recreate the table's secondary indexes"
            .formatted(PageId.pageNo(pageId), Tablespaces.path(PageId.space(pageId)), problem));
  }
}
