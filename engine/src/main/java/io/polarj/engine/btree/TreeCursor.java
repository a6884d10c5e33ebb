package io.polarj.engine.btree;

import static io.polarj.engine.page.PageLayout.PAGE_BYTES;

import io.polarj.engine.btree.TreeSearch.Leaf;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Iterates over records in key order or its reverse. It copies one leaf at a time under the shared
 * latch and holds nothing in between. It finds the next leaf by descending with the fence key, so
 * concurrent splits and merges neither hide nor repeat a record that exists throughout the scan.
 * Each record is as of the time when its leaf was copied. Not thread-safe; needs no closing.
 */
public final class TreeCursor implements IndexCursor {
  /** Long values are read with their leaf's copy, up to about this many bytes at once. */
  private static final int LONG_VALUE_BYTES = 128 << 10;

  /** Up to this many records of the first leaf are copied one by one. */
  private static final int SHORT_RANGE = 48;

  private final TreeContext tree;
  private final TreeSearch search;
  private final byte[] low;
  private final byte[] high;
  private final boolean reverse;
  private final ScanAhead ahead;
  private final int prefixBytes;

  /** The next copy begins at this key, or below it in reverse. Null is the edge of the tree. */
  private byte[] position;

  private boolean ended;
  private byte[] copy;
  private byte[][] longValues;
  private int slot;
  private int remaining;

  TreeCursor(
      TreeContext tree,
      TreeSearch search,
      byte[] low,
      byte[] high,
      boolean reverse,
      int prefixBytes) {
    this.tree = tree;
    this.search = search;
    this.low = low;
    this.high = high;
    this.reverse = reverse;
    this.prefixBytes = prefixBytes;
    this.ahead = new ScanAhead(reverse ? low : high, reverse);
    this.position = reverse ? high : low;
  }

  @Override
  public boolean next() {
    if (remaining > 0 && --remaining > 0) {
      slot += reverse ? -1 : 1;
      return true;
    }
    while (!ended && remaining == 0) {
      copyLeaf();
    }
    return remaining > 0;
  }

  /**
   * Skips the records of about {@link #partLeaves} leaves, and returns a source of cursors over
   * them. A part is a key range, so later splits and merges do not change its records. Returns null
   * at the end and for a reverse cursor.
   */
  @Override
  public Supplier<IndexCursor> splitOff(int groupBytes) {
    if (reverse || ended) {
      return null;
    }
    // A key followed by a zero byte is the lowest one above it.
    byte[] from = remaining > 0 ? Arrays.copyOf(key(), key().length + 1) : position;
    byte[] boundary = KeyBounds.groupBoundary(partBoundary(from), groupBytes);
    ended = boundary == null || (high != null && atOrAfter(boundary, high));
    remaining = 0;
    position = boundary;
    byte[] to = ended ? high : boundary;
    return () -> ofPart(tree, search, from, to, prefixBytes);
  }

  private static int partLeaves() {
    return 128;
  }

  /** A cursor that will be read to its end, and so reads ahead from the start. */
  static TreeCursor ofPart(
      TreeContext tree, TreeSearch search, byte[] low, byte[] high, int prefixBytes) {
    TreeCursor part = new TreeCursor(tree, search, low, high, false, prefixBytes);
    part.ahead.openFully();
    return part;
  }

  /** A separator above {@code from} in the parent of its leaf, or null for the last leaf. */
  byte[] partBoundary(byte[] from) {
    byte[][] separator = new byte[1][];
    LeafPrefetch readSeparator =
        (_, _, parent, child) -> {
          int last = Math.min(child + partLeaves(), NodeLayout.count(parent) - 1);
          separator[0] = last > child ? NodeLayout.key(parent, last) : null;
        };
    return tree.mtrs()
        .read(mtr -> {
          Leaf leaf = search.leafFrom(mtr, from, Latch.SHARED, readSeparator);
          return separator[0] != null ? separator[0] : leaf.high();
        });
  }

  @Override
  public byte[] key() {
    int record = record();
    int from = record + NodeLayout.RECORD_HEADER;
    return Arrays.copyOfRange(copy, from, from + number(record));
  }

  @Override
  public byte[] value() {
    if (longValues != null && longValues[slot] != null) {
      return longValues[slot];
    }
    int record = record();
    int from = record + NodeLayout.RECORD_HEADER + number(record);
    return Arrays.copyOfRange(copy, from, from + (number(record + 2) & ~NodeLayout.OVERFLOW));
  }

  private int record() {
    if (remaining <= 0) {
      throw new IllegalStateException("the cursor is not on a record");
    }
    return number(NodeLayout.slotOffset(slot));
  }

  private int number(int offset) {
    return (copy[offset] & 0xff) | (copy[offset + 1] & 0xff) << 8;
  }

  private void copyLeaf() {
    tree.mtrs()
        .read(mtr -> {
          if (reverse) {
            copyDown(mtr, search.leafBelow(mtr, position, ahead.prefetch));
          } else {
            copyUp(mtr, search.leafFrom(mtr, position, Latch.SHARED, ahead.prefetch));
          }
          return null;
        });
  }

  private void copyUp(Mtr mtr, Leaf leaf) {
    PageRef page = leaf.page();
    int count = NodeLayout.count(page);
    int from = position == null ? 0 : NodeSearch.lowerBound(page, position);
    boolean last = leaf.high() == null || (high != null && atOrAfter(leaf.high(), high));
    int to = last && high != null ? NodeSearch.lowerBound(page, high) : count;
    int stop = take(mtr, page, from, Math.max(from, to));
    if (stop < to) {
      position = NodeLayout.key(page, stop);
    } else {
      ended = last;
      position = leaf.high();
    }
  }

  private void copyDown(Mtr mtr, Leaf leaf) {
    PageRef page = leaf.page();
    int from =
        (position == null ? NodeLayout.count(page) : NodeSearch.lowerBound(page, position)) - 1;
    boolean last = leaf.low() == null || (low != null && atOrAfter(low, leaf.low()));
    int to = last && low != null ? NodeSearch.lowerBound(page, low) - 1 : -1;
    int stop = take(mtr, page, from, Math.min(from, to));
    if (stop > to) {
      position = NodeLayout.key(page, stop + 1);
    } else {
      ended = last;
      position = leaf.low();
    }
  }

  /**
   * Copies the page and selects the records from slot {@code from} to {@code to}, exclusive, in
   * scan order. Returns the first slot not selected, which precedes {@code to} if the long values
   * exceed their limit.
   */
  private int take(Mtr mtr, PageRef page, int from, int to) {
    int step = reverse ? -1 : 1;
    longValues = null;
    slot = from;
    remaining = Math.abs(to - from);
    if (remaining == 0) {
      return to;
    }
    if (copy == null && remaining <= SHORT_RANGE && copyRecords(page, from, step)) {
      return to;
    }
    if (copy == null || copy.length < PAGE_BYTES) {
      copy = new byte[PAGE_BYTES];
    }
    page.getBytes(0, copy, 0, PAGE_BYTES);
    long bytes = 0;
    for (int i = from; i != to; i += step) {
      if (!overflows(page, i)) {
        continue;
      }
      if (bytes >= LONG_VALUE_BYTES) {
        remaining = Math.abs(i - from);
        break;
      }
      if (longValues == null) {
        longValues = new byte[NodeLayout.count(page)][];
      }
      byte[] reference = NodeLayout.storedValue(page, i);
      longValues[i] = new OverflowChain(tree).readPrefix(mtr, reference, prefixBytes);
      bytes += longValues[i].length;
    }
    return from + step * remaining;
  }

  /** Reads the copy, which is in the processor's cache by now. */
  private boolean overflows(PageRef page, int index) {
    int record = NodeLayout.checkedRecord(page, index, number(NodeLayout.slotOffset(index)));
    return (number(record + 2) & NodeLayout.OVERFLOW) != 0;
  }

  /**
   * Copies only the remaining records, with their own slot array, which spares a short range the
   * copy of a whole page. Returns false if one of them has a long value.
   */
  private boolean copyRecords(PageRef page, int from, int step) {
    int first = Math.min(from, from + step * (remaining - 1));
    int size = NodeLayout.slotOffset(remaining);
    for (int i = first; i < first + remaining; i++) {
      int record = NodeLayout.record(page, i);
      if (NodeLayout.overflow(page, record)) {
        return false;
      }
      size += NodeLayout.recordBytes(page, record);
    }
    copy = new byte[size];
    int at = NodeLayout.slotOffset(remaining);
    for (int i = 0; i < remaining; i++) {
      int record = NodeLayout.record(page, first + i);
      int bytes = NodeLayout.recordBytes(page, record);
      page.getBytes(record, copy, at, bytes);
      copy[NodeLayout.slotOffset(i)] = (byte) at;
      copy[NodeLayout.slotOffset(i) + 1] = (byte) (at >>> 8);
      at += bytes;
    }
    slot = from - first;
    return true;
  }

  private static boolean atOrAfter(byte[] left, byte[] right) {
    return Arrays.compareUnsigned(left, right) >= 0;
  }
}
