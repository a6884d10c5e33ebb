package io.polarj.platform.spill;

import io.polarj.platform.spill.ExternalSorter.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * The records of one run, packed into blocks.
 *
 * <p>The sort works on longs that hold five key bytes, the number of those bytes that exist, and
 * the record's number. Ranges that tie are sorted again by the next five bytes. This avoids a cache
 * miss per comparison, and the record number makes the sort stable.
 */
final class SortBuffer {
  private static final int BLOCK_BYTES = 64 << 10;
  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final int DIGIT_BYTES = 5;
  private static final int LENGTH_BITS = 3;
  private static final int NUMBER_BITS = Long.SIZE - Byte.SIZE * DIGIT_BYTES - LENGTH_BITS;
  private static final int MAX_RECORDS = 1 << NUMBER_BITS;

  /** Positions {@code from} to {@code to} agree in the first {@code depth} key bytes. */
  private record Tie(int from, int to, int depth) {}

  private final List<ByteBuffer> blocks = new ArrayList<>();

  /** The block of each record in the high half, and its offset in the low half. */
  private long[] addresses = new long[64];

  private int count;
  private long recordBytes;

  void add(byte[] key, byte[] value) {
    int length = HEADER_BYTES + key.length + value.length;
    if (blocks.isEmpty() || blocks.getLast().remaining() < length) {
      recordBytes += blocks.isEmpty() ? 0 : blocks.getLast().remaining();
      blocks.add(ByteBuffer.allocate(Math.max(BLOCK_BYTES, length)));
    }
    if (count == addresses.length) {
      addresses = Arrays.copyOf(addresses, count * 2);
    }
    ByteBuffer block = blocks.getLast();
    addresses[count++] = (long) (blocks.size() - 1) << Integer.SIZE | block.position();
    block.putInt(key.length).putInt(value.length).put(key).put(value);
    recordBytes += length;
  }

  boolean isFull() {
    return count == MAX_RECORDS;
  }

  /** Includes the array that {@link #sorted} allocates. */
  long sizeBytes() {
    return recordBytes + (long) Long.BYTES * (addresses.length + count);
  }

  Iterator<Entry> sorted() {
    long[] order = new long[count];
    Arrays.setAll(order, number -> number);
    Deque<Tie> ties = new ArrayDeque<>(List.of(new Tie(0, count, 0)));
    while (!ties.isEmpty()) {
      sort(order, ties.pop(), ties);
    }
    return Arrays.stream(order).mapToObj(word -> entry(number(word))).iterator();
  }

  private void sort(long[] order, Tie range, Deque<Tie> ties) {
    for (int i = range.from(); i < range.to(); i++) {
      order[i] = word(number(order[i]), range.depth());
    }
    Arrays.sort(order, range.from(), range.to());
    for (int from = range.from(), to; from < range.to(); from = to) {
      long digit = order[from] >> NUMBER_BITS;
      to = from + 1;
      while (to < range.to() && order[to] >> NUMBER_BITS == digit) {
        to++;
      }
      if (to - from > 1 && (digit & ((1 << LENGTH_BITS) - 1)) == DIGIT_BYTES) {
        ties.push(new Tie(from, to, range.depth() + DIGIT_BYTES));
      }
    }
  }

  private long word(int number, int depth) {
    ByteBuffer block = block(number);
    int offset = (int) addresses[number];
    int present = Math.min(DIGIT_BYTES, block.getInt(offset) - depth);
    long digit = 0;
    for (int i = 0; i < DIGIT_BYTES; i++) {
      digit =
          digit << Byte.SIZE
              | (i < present ? block.get(offset + HEADER_BYTES + depth + i) & 0xff : 0);
    }
    // Flipping the sign bit makes the signed order of the words the unsigned order of the keys.
    return ((digit << LENGTH_BITS | present) << NUMBER_BITS | number) ^ Long.MIN_VALUE;
  }

  private static int number(long word) {
    return (int) word & (MAX_RECORDS - 1);
  }

  private ByteBuffer block(int number) {
    return blocks.get((int) (addresses[number] >> Integer.SIZE));
  }

  private Entry entry(int number) {
    ByteBuffer block = block(number);
    int offset = (int) addresses[number];
    byte[] key = new byte[block.getInt(offset)];
    byte[] value = new byte[block.getInt(offset + Integer.BYTES)];
    block.get(offset + HEADER_BYTES, key).get(offset + HEADER_BYTES + key.length, value);
    return new Entry(key, value);
  }
}
