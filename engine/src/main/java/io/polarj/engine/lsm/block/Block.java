package io.polarj.engine.lsm.block;

import io.polarj.engine.api.LongReads;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the records of a decompressed block, on or off the heap. Not thread-safe.
 *
 * <pre>
 * u16 records, u16 offset of the values
 * for every 16th record, whose key is stored whole: u16 offset in the keys, u16 in the values
 * keys:   {varint bytes shared with the previous key, varint other bytes, varint value bytes,
 *         the other bytes}
 * values: one after the other. They compress better apart from the keys.
 * </pre>
 */
public final class Block {
  /** Only a block with a single record can be larger. */
  public static final int MAX_BYTES = 16 << 10;

  static final int HEADER_BYTES = 4;
  static final int RESTART_BYTES = 4;
  static final int RESTART_INTERVAL = 16;

  private final UnsafeBuffer bytes;
  private final int count;
  private final int keysStart;
  private final int valuesStart;

  private int position = -1;
  private int nextKeyOffset;
  private byte[] key = new byte[32];
  private int keyLength;
  private int valueOffset;
  private int valueLength;

  public Block(byte[] bytes) {
    this(new UnsafeBuffer(bytes));
  }

  Block(UnsafeBuffer bytes) {
    this.bytes = bytes;
    count = u16(0);
    valuesStart = u16(2);
    keysStart = HEADER_BYTES + Math.ceilDiv(count, RESTART_INTERVAL) * RESTART_BYTES;
  }

  private int u16(int offset) {
    return bytes.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xffff;
  }

  public int count() {
    return count;
  }

  /** The value of the key, or null. */
  byte[] get(byte[] wanted) {
    return lowerBound(wanted) < count && compareKey(wanted) == 0 ? value() : null;
  }

  /** Moves to the first record whose key is at least {@code wanted}. Returns it, or the count. */
  public int lowerBound(byte[] wanted) {
    int low = 0;
    int high = (count - 1) / RESTART_INTERVAL;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      moveTo(middle * RESTART_INTERVAL);
      if (compareKey(wanted) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    for (int record = low * RESTART_INTERVAL; record < count; record++) {
      moveTo(record);
      if (compareKey(wanted) >= 0) {
        return record;
      }
    }
    return count;
  }

  private int compareKey(byte[] other) {
    return Arrays.compareUnsigned(key, 0, keyLength, other, 0, other.length);
  }

  public void moveTo(int record) {
    int restart = record / RESTART_INTERVAL;
    if (record < position || position < restart * RESTART_INTERVAL) {
      int entry = HEADER_BYTES + restart * RESTART_BYTES;
      position = restart * RESTART_INTERVAL - 1;
      nextKeyOffset = keysStart + u16(entry);
      valueOffset = valuesStart + u16(entry + 2);
      valueLength = 0;
    }
    while (position < record) {
      decodeNext();
    }
  }

  private void decodeNext() {
    int shared = varint();
    int rest = varint();
    valueOffset += valueLength;
    valueLength = varint();
    keyLength = shared + rest;
    if (keyLength > key.length) {
      key = Arrays.copyOf(key, 2 * keyLength);
    }
    bytes.getBytes(nextKeyOffset, key, shared, rest);
    nextKeyOffset += rest;
    position++;
  }

  /** Where each value begins in the block, and where the last one ends. */
  int[] valueOffsets() {
    int[] offsets = new int[count + 1];
    offsets[0] = valuesStart;
    position = -1;
    nextKeyOffset = keysStart;
    for (int record = 0; record < count; record++) {
      varint();
      int rest = varint();
      offsets[record + 1] = offsets[record] + varint();
      nextKeyOffset += rest;
    }
    return offsets;
  }

  private int varint() {
    int value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes.getByte(nextKeyOffset++);
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  public byte[] key() {
    return Arrays.copyOf(key, keyLength);
  }

  /** The value, or as much of it as a {@link BlockPrefix} has. */
  public byte[] value() {
    byte[] value = LongReads.allocate(Math.min(valueLength, bytes.capacity() - valueOffset));
    bytes.getBytes(valueOffset, value);
    return value;
  }
}
