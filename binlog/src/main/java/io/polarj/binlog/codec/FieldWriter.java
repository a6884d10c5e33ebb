package io.polarj.binlog.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A growing buffer with the field types of events. Not thread-safe. */
public final class FieldWriter {
  private byte[] bytes = new byte[512];
  private int length;

  public int length() {
    return length;
  }

  public void clear() {
    length = 0;
  }

  /** Appends zeros, and returns the position of the first. */
  int skip(int count) {
    int start = grow(count);
    Arrays.fill(bytes, start, length, (byte) 0);
    return start;
  }

  /** Sets a bit of the bitmap at that position. Bit 0 is the lowest of the first byte. */
  void setBit(int bitmap, int bit) {
    bytes[bitmap + bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
  }

  FieldWriter u8(int value) {
    return littleEndian(value, 1);
  }

  FieldWriter littleEndian(long value, int width) {
    int start = grow(width);
    for (int i = 0; i < width; i++) {
      bytes[start + i] = (byte) (value >> (Byte.SIZE * i));
    }
    return this;
  }

  FieldWriter bigEndian(long value, int width) {
    return width == 0
        ? this
        : littleEndian(Long.reverseBytes(value << (Long.SIZE - Byte.SIZE * width)), width);
  }

  /** The length-encoded integer of the client protocol. */
  FieldWriter packed(int value) {
    if (value < 251) {
      return u8(value);
    }
    if (value < 1 << 16) {
      return u8(0xfc).littleEndian(value, 2);
    }
    return value < 1 << 24 ? u8(0xfd).littleEndian(value, 3) : u8(0xfe).littleEndian(value, 8);
  }

  FieldWriter bytes(byte[] value) {
    return bytes(value, value.length);
  }

  FieldWriter bytes(byte[] value, int count) {
    int start = grow(count);
    System.arraycopy(value, 0, bytes, start, count);
    return this;
  }

  /** The bytes after their length as a {@link #packed} integer. */
  FieldWriter counted(byte[] value) {
    return packed(value.length).bytes(value);
  }

  /** UTF-8 after a length of one byte. */
  FieldWriter shortText(String text) {
    byte[] value = text.getBytes(UTF_8);
    return u8(value.length).bytes(value);
  }

  /** Valid until the next change. */
  public ByteBuffer view() {
    return ByteBuffer.wrap(bytes, 0, length);
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  private int grow(int count) {
    int start = length;
    length = Math.addExact(length, count);
    if (length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length, start + start / 2));
    }
    return start;
  }
}
