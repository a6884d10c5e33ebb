package io.polarj.engine.codec;

import io.polarj.platform.Hashes;
import java.security.MessageDigest;
import java.util.Arrays;

/** A growable byte array for encoding keys and undo. Not thread-safe. */
public final class ByteSink {
  private byte[] bytes;
  private int length;

  public ByteSink(int capacity) {
    bytes = new byte[capacity];
  }

  int length() {
    return length;
  }

  void put(int value) {
    if (length == bytes.length) {
      grow(1);
    }
    bytes[length++] = (byte) value;
  }

  /** The low {@code width} bytes of the value, most significant first. */
  void putBigEndian(long value, int width) {
    if (length + width > bytes.length) {
      grow(width);
    }
    for (int shift = (width - 1) * 8; shift >= 0; shift -= 8) {
      bytes[length++] = (byte) (value >>> shift);
    }
  }

  /** Appends a {@link Varint}. */
  public void putVarint(long value) {
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      put((int) rest | 0x80);
    }
    put((int) rest);
  }

  public void putAll(byte[] source) {
    putAll(source, 0, source.length);
  }

  public void putAll(byte[] source, int offset, int count) {
    if (length + count > bytes.length) {
      grow(count);
    }
    System.arraycopy(source, offset, bytes, length, count);
    length += count;
  }

  /**
   * Appends {@code table[c]} for the leading characters c of the text, as long as that entry exists
   * and is above {@code floor}. Returns the number of those characters.
   */
  int putTranslated(String text, int[] table, int floor) {
    if (length + text.length() > bytes.length) {
      grow(text.length());
    }
    byte[] target = bytes;
    int start = length;
    int count = 0;
    for (; count < text.length(); count++) {
      char character = text.charAt(count);
      if (character >= table.length || table[character] <= floor) {
        break;
      }
      target[start + count] = (byte) table[character];
    }
    length += count;
    return count;
  }

  /** Replaces the bytes from {@code start} on by their SHA-256 digest. */
  void digestFrom(int start) {
    MessageDigest digest = Hashes.sha256();
    digest.update(bytes, start, length - start);
    length = start;
    putAll(digest.digest());
  }

  void truncate(int maxLength) {
    length = Math.min(length, maxLength);
  }

  void invertFrom(int start) {
    for (int i = start; i < length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
  }

  public byte[] toArray() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  private void grow(int more) {
    bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
  }
}
