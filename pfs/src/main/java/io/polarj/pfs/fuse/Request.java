package io.polarj.pfs.fuse;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A FUSE request, read field by field in protocol order. Only the header is trusted: a field beyond
 * the end of the message makes the request malformed.
 */
final class Request {
  static final int HEADER_BYTES = 40;
  private static final int WRITE_FLAGS_AT = HEADER_BYTES + 32;
  private static final int O_APPEND = 02000;
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;
  private final MemorySegment message;
  private long at = HEADER_BYTES;

  Request(MemorySegment message) {
    this.message = message;
  }

  int opcode() {
    return message.get(INT, 4);
  }

  long unique() {
    return message.get(LONG, 8);
  }

  long node() {
    return message.get(LONG, 16);
  }

  /** For a WRITE, returns whether the file was opened with O_APPEND. */
  boolean appends() {
    return message.byteSize() >= WRITE_FLAGS_AT + 4
        && (message.get(INT, WRITE_FLAGS_AT) & O_APPEND) != 0;
  }

  /** Returns the caller's user ID. */
  int user() {
    return message.get(INT, 24);
  }

  int group() {
    return message.get(INT, 28);
  }

  int nextInt() throws PfsException {
    need(4);
    at += 4;
    return message.get(INT, at - 4);
  }

  long nextLong() throws PfsException {
    need(8);
    at += 8;
    return message.get(LONG, at - 8);
  }

  void skip(int bytes) throws PfsException {
    need(bytes);
    at += bytes;
  }

  /** Rejects invalid UTF-8, because distinct invalid names could decode to the same string. */
  String nextName() throws PfsException {
    byte[] bytes = nextString();
    String name = new String(bytes, StandardCharsets.UTF_8);
    if (!Arrays.equals(name.getBytes(StandardCharsets.UTF_8), bytes)) {
      throw new PfsException(Errno.EILSEQ, "the name " + name + " is not valid UTF-8");
    }
    return name;
  }

  /** Reads a null-terminated byte string. */
  byte[] nextString() throws PfsException {
    for (long end = at; end < message.byteSize(); end++) {
      if (message.get(ValueLayout.JAVA_BYTE, end) == 0) {
        byte[] bytes = message.asSlice(at, end - at).toArray(ValueLayout.JAVA_BYTE);
        at = end + 1;
        return bytes;
      }
    }
    throw new PfsException(Errno.EINVAL, "unterminated string in a FUSE request");
  }

  MemorySegment nextBytes(int bytes) throws PfsException {
    need(bytes);
    at += bytes;
    return message.asSlice(at - bytes, bytes);
  }

  private void need(int bytes) throws PfsException {
    if (bytes < 0 || at + bytes > message.byteSize()) {
      throw new PfsException(Errno.EINVAL, "truncated FUSE request");
    }
  }
}
