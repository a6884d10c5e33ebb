package io.polarj.engine.btree;

import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.ByteDiff;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.platform.Invariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Changes the records of one exclusively latched page. Bytes that the page already holds are moved
 * instead of written, which keeps them out of the redo log. Stateless.
 */
final class NodeEdit {
  /** The approximate redo cost of one more page operation. */
  private static final int OPERATION_BYTES = 6;

  /** A shorter value is cheaper to log whole than to move and patch. */
  private static final int MIN_PATCHED_BYTES = 48;

  private static final int GROWTH_RESERVE = NodeLayout.CAPACITY / 16;
  private static final int NO_SLOT = -1;

  private NodeEdit() {}

  /** A new, empty page of the tree without neighbours. */
  static PageRef create(Mtr mtr, int spaceId, long indexId, int level) {
    PageRef page = mtr.allocate(spaceId, level == 0 ? PageType.BTREE_LEAF : PageType.BTREE_INNER);
    mtr.putInt(page, PageLayout.PREVIOUS, PageLayout.NO_PAGE);
    mtr.putInt(page, PageLayout.NEXT, PageLayout.NO_PAGE);
    mtr.putLong(page, NodeLayout.INDEX_ID, indexId);
    new NodeImage().writeTo(mtr, page, level);
    return page;
  }

  static boolean fits(PageRef page, int keyLength, int valueLength) {
    return NodeLayout.used(page)
            + NodeLayout.recordBytes(keyLength, valueLength)
            + NodeLayout.SLOT_BYTES
        <= NodeLayout.CAPACITY;
  }

  /**
   * Whether a new record should go to that slot without a split. As in InnoDB, ascending inserts
   * leave a sixteenth of a leaf free, so that its rows can grow.
   */
  static boolean admits(PageRef page, int slot, int keyLength, int valueLength) {
    int bytes = NodeLayout.recordBytes(keyLength, valueLength) + NodeLayout.SLOT_BYTES;
    int free = NodeLayout.CAPACITY - NodeLayout.used(page) - bytes;
    if (free < 0 || free >= GROWTH_RESERVE || bytes > GROWTH_RESERVE) {
      return free >= 0;
    }
    return slot < NodeLayout.count(page)
        || NodeLayout.level(page) > 0
        || !followsNewest(page, slot);
  }

  /** Whether the record before the slot was inserted last: it has the lowest place in the heap. */
  static boolean followsNewest(PageRef page, int slot) {
    return slot > 0 && NodeLayout.record(page, slot - 1) == NodeLayout.heapTop(page);
  }

  /** Inserts a record at the slot. Returns false, and changes nothing, if it does not fit. */
  static boolean insert(
      Mtr mtr, PageRef page, int slot, byte[] key, byte[] value, boolean overflow) {
    if (!fits(page, key.length, value.length)) {
      return false;
    }
    int length = NodeLayout.recordBytes(key.length, value.length);
    int count = NodeLayout.count(page);
    int level = NodeLayout.level(page);
    if (NodeLayout.gap(page) < length + NodeLayout.SLOT_BYTES) {
      compact(mtr, page, NO_SLOT);
    }
    int at = NodeLayout.heapTop(page) - length;
    putRecord(mtr, page, at, key, value, overflow);
    if (slot < count) {
      int from = NodeLayout.slotOffset(slot);
      int moved = (count - slot) * NodeLayout.SLOT_BYTES;
      mtr.move(page, from + NodeLayout.SLOT_BYTES, from, moved);
    }
    mtr.putShort(page, NodeLayout.slotOffset(slot), at);
    int garbage = NodeLayout.garbage(page);
    mtr.putLong(page, NodeLayout.STATE, NodeLayout.state(level, count + 1, at, garbage));
    return true;
  }

  /** Replaces the slot's value. Returns false, and changes nothing, if the new one does not fit. */
  static boolean replace(Mtr mtr, PageRef page, int slot, byte[] value, boolean overflow) {
    return replace(mtr, page, slot, NodeLayout.storedValue(page, slot), value, overflow);
  }

  /** For a caller that has an unchanged copy of the stored value. */
  static boolean replace(
      Mtr mtr, PageRef page, int slot, byte[] old, byte[] value, boolean overflow) {
    int record = NodeLayout.record(page, slot);
    int keyLength = NodeLayout.keyLength(page, record);
    int oldLength = NodeLayout.valueLength(page, record);
    int growth = value.length - oldLength;
    if (NodeLayout.used(page) + growth > NodeLayout.CAPACITY) {
      return false;
    }
    if (growth <= 0) {
      patch(mtr, page, slot, record, old, value, overflow);
      if (growth < 0) {
        mtr.putShort(page, NodeLayout.STATE + 6, NodeLayout.garbage(page) - growth);
      }
      return true;
    }
    int length = NodeLayout.recordBytes(keyLength, value.length);
    byte[] key = NodeLayout.key(page, slot);
    // Without space for both versions, the old one is dropped first and cannot be patched.
    boolean dropsOld = NodeLayout.CAPACITY - NodeLayout.used(page) < length;
    if (NodeLayout.gap(page) < length) {
      compact(mtr, page, dropsOld ? slot : NO_SLOT);
    }
    int garbage = dropsOld ? 0 : NodeLayout.garbage(page) + length - growth;
    int at = NodeLayout.heapTop(page) - length;
    if (dropsOld || oldLength < MIN_PATCHED_BYTES) {
      putRecord(mtr, page, at, key, value, overflow);
    } else {
      patch(mtr, page, slot, at, old, value, overflow);
    }
    mtr.putShort(page, NodeLayout.slotOffset(slot), at);
    mtr.putLong(
        page,
        NodeLayout.STATE,
        NodeLayout.state(NodeLayout.level(page), NodeLayout.count(page), at, garbage));
    return true;
  }

  /** Replaces the slot's value with one of the same length. */
  static void overwrite(Mtr mtr, PageRef page, int slot, byte[] value, Overwrite known) {
    int record = NodeLayout.record(page, slot);
    int at = record + NodeLayout.RECORD_HEADER + NodeLayout.keyLength(page, record);
    Invariant.check(
        value.length == NodeLayout.valueLength(page, record),
        "NodeEdit",
        "an overwrite changes the length of a value");
    known.changedRanges((from, to) -> mtr.putBytes(page, at + from, value, from, to - from));
  }

  /**
   * Writes the slot's record with a new value at {@code target}, which is its present place or free
   * space. Logs only the bytes that differ.
   */
  private static void patch(
      Mtr mtr, PageRef page, int slot, int target, byte[] old, byte[] value, boolean overflow) {
    int record = NodeLayout.record(page, slot);
    int head = NodeLayout.RECORD_HEADER + NodeLayout.keyLength(page, record);
    boolean sameHeader =
        old.length == value.length && overflow == NodeLayout.overflow(page, record);
    int suffix = ByteDiff.shiftedSuffix(old, value);
    if (target != record) {
      mtr.move(page, target, record, head + old.length - suffix);
    }
    if (suffix > 0) {
      int from = record + head + old.length - suffix;
      mtr.move(page, target + head + value.length - suffix, from, suffix);
    }
    if (!sameHeader) {
      mtr.putShort(page, target + 2, value.length | (overflow ? NodeLayout.OVERFLOW : 0));
    }
    ByteDiff.ranges(
        old,
        value,
        suffix,
        OPERATION_BYTES,
        (from, to) -> mtr.putBytes(page, target + head + from, value, from, to - from));
  }

  /**
   * Slides the records to the end of the page, so that all free space lies in the gap. The record
   * of {@code dropped} is overwritten, and the caller must give that slot a new one.
   */
  private static void compact(Mtr mtr, PageRef page, int dropped) {
    int count = NodeLayout.count(page);
    int[] byOffset = new int[count];
    Arrays.setAll(byOffset, slot -> NodeLayout.record(page, slot) << 16 | slot);
    Arrays.sort(byOffset);
    ByteBuffer slots =
        ByteBuffer.allocate(count * NodeLayout.SLOT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    int top = PageLayout.PAGE_BYTES;
    int runEnd = top;
    int shift = 0;
    for (int i = count - 1; i >= 0; i--) {
      int slot = byOffset[i] & 0xffff;
      int record = byOffset[i] >>> 16;
      if (slot == dropped) {
        continue;
      }
      int length = NodeLayout.recordBytes(page, record);
      if (top - length - record != shift) {
        slide(mtr, page, top, runEnd, shift);
        runEnd = top;
        shift = top - length - record;
      }
      top -= length;
      slots.putShort(slot * NodeLayout.SLOT_BYTES, (short) top);
    }
    slide(mtr, page, top, runEnd, shift);
    mtr.putBytes(page, NodeLayout.SLOTS, slots.array(), 0, slots.capacity());
    mtr.putLong(page, NodeLayout.STATE, NodeLayout.state(NodeLayout.level(page), count, top, 0));
  }

  /** Fills the range with the bytes that lie {@code shift} below it. */
  private static void slide(Mtr mtr, PageRef page, int from, int to, int shift) {
    if (shift != 0) {
      mtr.move(page, from, from - shift, to - from);
    }
  }

  /** Adds all records of {@code source} after those of the page. They must fit. */
  static void appendAll(Mtr mtr, PageRef page, PageRef source) {
    if (NodeLayout.count(source) == 0) {
      return;
    }
    NodeImage image = new NodeImage();
    image.append(source, 0, NodeLayout.count(source));
    if (NodeLayout.gap(page) < image.used()) {
      compact(mtr, page, NO_SLOT);
    }
    image.appendTo(mtr, page);
  }

  private static void putRecord(
      Mtr mtr, PageRef page, int at, byte[] key, byte[] value, boolean overflow) {
    byte[] record = new byte[NodeLayout.recordBytes(key.length, value.length)];
    int valueLength = value.length | (overflow ? NodeLayout.OVERFLOW : 0);
    record[0] = (byte) key.length;
    record[1] = (byte) (key.length >>> 8);
    record[2] = (byte) valueLength;
    record[3] = (byte) (valueLength >>> 8);
    System.arraycopy(key, 0, record, NodeLayout.RECORD_HEADER, key.length);
    System.arraycopy(value, 0, record, NodeLayout.RECORD_HEADER + key.length, value.length);
    mtr.putBytes(page, at, record, 0, record.length);
  }

  /** Removes the slot and its record. */
  static void remove(Mtr mtr, PageRef page, int slot) {
    int record = NodeLayout.record(page, slot);
    int length = NodeLayout.recordBytes(page, record);
    int count = NodeLayout.count(page);
    int level = NodeLayout.level(page);
    if (slot < count - 1) {
      int at = NodeLayout.slotOffset(slot);
      int moved = (count - 1 - slot) * NodeLayout.SLOT_BYTES;
      mtr.move(page, at, at + NodeLayout.SLOT_BYTES, moved);
    }
    int heapTop = NodeLayout.heapTop(page);
    int garbage = NodeLayout.garbage(page) + length;
    if (record == heapTop) {
      heapTop += length;
      garbage -= length;
    }
    if (count == 1) {
      heapTop = PageLayout.PAGE_BYTES;
      garbage = 0;
    }
    mtr.putLong(page, NodeLayout.STATE, NodeLayout.state(level, count - 1, heapTop, garbage));
  }

  /** Removes the slots and their records, with one move for each run of remaining slots. */
  static void removeAll(Mtr mtr, PageRef page, BitSet slots) {
    int count = NodeLayout.count(page);
    int garbage = NodeLayout.garbage(page);
    for (int slot = slots.nextSetBit(0); slot >= 0; slot = slots.nextSetBit(slot + 1)) {
      garbage += NodeLayout.recordBytes(page, NodeLayout.record(page, slot));
    }
    int kept = slots.nextSetBit(0);
    for (int from = slots.nextClearBit(kept); from < count; ) {
      int removed = slots.nextSetBit(from);
      int to = removed < 0 ? count : removed;
      int bytes = (to - from) * NodeLayout.SLOT_BYTES;
      mtr.move(page, NodeLayout.slotOffset(kept), NodeLayout.slotOffset(from), bytes);
      kept += to - from;
      from = slots.nextClearBit(to);
    }
    int heapTop = kept == 0 ? PageLayout.PAGE_BYTES : NodeLayout.heapTop(page);
    long state = NodeLayout.state(NodeLayout.level(page), kept, heapTop, kept == 0 ? 0 : garbage);
    mtr.putLong(page, NodeLayout.STATE, state);
  }

  /** Drops the records from that slot on. */
  static void truncate(Mtr mtr, PageRef page, int slot) {
    int count = NodeLayout.count(page);
    int garbage = NodeLayout.garbage(page);
    for (int i = slot; i < count; i++) {
      garbage += NodeLayout.recordBytes(page, NodeLayout.record(page, i));
    }
    int heapTop = slot == 0 ? PageLayout.PAGE_BYTES : NodeLayout.heapTop(page);
    long state = NodeLayout.state(NodeLayout.level(page), slot, heapTop, slot == 0 ? 0 : garbage);
    mtr.putLong(page, NodeLayout.STATE, state);
  }
}
