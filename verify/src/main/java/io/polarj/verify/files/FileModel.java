package io.polarj.verify.files;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/** The expected contents of one file, and its most recent operations. Not thread-safe. */
final class FileModel {
  private static final int HISTORY_LENGTH = 40;
  private final byte[] bytes;
  private final ArrayDeque<String> history = new ArrayDeque<>();
  private long operations;
  private int size;

  FileModel(int maxBytes) {
    bytes = new byte[maxBytes];
  }

  int size() {
    return size;
  }

  int maxBytes() {
    return bytes.length;
  }

  /** Records an operation before it runs, so that a failure report includes it. */
  void begin(String operation) {
    operations++;
    if (history.size() == HISTORY_LENGTH) {
      history.removeFirst();
    }
    history.addLast(operations + ": " + operation);
  }

  List<String> history() {
    return List.copyOf(history);
  }

  void write(int offset, byte[] written) {
    System.arraycopy(written, 0, bytes, offset, written.length);
    size = Math.max(size, offset + written.length);
  }

  void truncate(int newSize) {
    if (newSize < size) {
      Arrays.fill(bytes, newSize, size, (byte) 0);
    }
    size = newSize;
  }

  /** Zeroes a range without changing the size. Bytes past the end of the file are ignored. */
  void zero(int offset, int length) {
    int end = Math.min(size, offset + length);
    if (offset < end) {
      Arrays.fill(bytes, offset, end, (byte) 0);
    }
  }

  void grow(int newSize) {
    size = Math.max(size, newSize);
  }

  /** Returns null if the bytes match the model at the offset, or a description of the mismatch. */
  String compare(int offset, byte[] found, int count) {
    int expected = Math.clamp(size - offset, 0, found.length);
    if (count != expected) {
      return "%d bytes at %d instead of %d; the file size is %d"
          .formatted(count, offset, expected, size);
    }
    int at = Arrays.mismatch(found, 0, count, bytes, offset, offset + count);
    if (at < 0) {
      return null;
    }
    int wrong = 0;
    for (int i = at; i < count; i++) {
      wrong += found[i] == bytes[offset + i] ? 0 : 1;
    }
    return "byte %d is %02x instead of %02x, %d bytes differ in [%d, %d)"
        .formatted(offset + at, found[at], bytes[offset + at], wrong, offset, offset + count);
  }
}
