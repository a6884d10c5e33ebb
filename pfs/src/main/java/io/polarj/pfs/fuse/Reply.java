package io.polarj.pfs.fuse;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

/**
 * Builds a FUSE reply. The body is page-aligned, with the header just before it, so the volume can
 * read into it without a copy. Not thread-safe.
 */
final class Reply {
  private static final int HEADER_BYTES = 16;
  private static final int PAGE = 4096;
  private static final int BLOCK = 512;
  private static final int DIRENT_BYTES = 24;
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;

  private final MemorySegment memory;
  private final MemorySegment body;
  private final MountOptions options;
  private long length;
  private int validSeconds;
  private int transferred;

  Reply(Arena arena, int bodyBytes, MountOptions options) {
    this.memory = arena.allocate(PAGE + bodyBytes, PAGE);
    this.body = memory.asSlice(PAGE, bodyBytes);
    this.options = options;
  }

  void clear() {
    length = 0;
    transferred = 0;
  }

  /** Records the number of file data bytes read or written. */
  void transferred(int bytes) {
    transferred = bytes;
  }

  int transferred() {
    return transferred;
  }

  long length() {
    return length;
  }

  /** Returns the buffer for read data. Call {@link #filled} afterward. */
  MemorySegment buffer(int bytes) {
    return body.asSlice(0, Math.min(bytes, body.byteSize()));
  }

  void filled(int bytes) {
    length = bytes;
  }

  Reply putInt(int value) {
    body.set(INT, length, value);
    length += 4;
    return this;
  }

  Reply putLong(long value) {
    body.set(LONG, length, value);
    length += 8;
    return this;
  }

  /** Sets how long the kernel may cache the names and attributes in this reply. */
  void validSeconds(int seconds) {
    validSeconds = seconds;
  }

  Reply putValidity() {
    return putLong(validSeconds);
  }

  /** {@code generation} distinguishes files that had the same node ID. */
  void putEntry(long node, int generation, FileStat stat) {
    putLong(node).putLong(generation).putValidity().putValidity().putInt(0).putInt(0);
    putAttributes(stat);
  }

  /** Returns the file's owner and mode, falling back to the mount's defaults. */
  Access accessOf(FileStat stat) {
    return stat.access().orDefaults(stat.directory(), options.owner(), options.group());
  }

  void putAttributes(FileStat stat) {
    long seconds = Math.floorDiv(stat.modifiedMillis(), 1000L);
    int nanos = (int) Math.floorMod(stat.modifiedMillis(), 1000L) * 1_000_000;
    putLong(stat.inode()).putLong(stat.size()).putLong(stat.allocatedBytes() / BLOCK);
    putLong(seconds).putLong(seconds).putLong(seconds);
    putInt(nanos).putInt(nanos).putInt(nanos);
    Access access = accessOf(stat);
    putInt(access.mode()).putInt(stat.links());
    putInt(access.owner()).putInt(access.group()).putInt(0).putInt(PAGE).putInt(0);
  }

  /** Adds a directory entry. Returns false if it would exceed {@code limit}. */
  boolean putDirectoryEntry(long inode, long next, int mode, String name, int limit) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    int padded = (DIRENT_BYTES + bytes.length + 7) / 8 * 8;
    if (length + padded > Math.min(limit, body.byteSize())) {
      return false;
    }
    long end = length + padded;
    putLong(inode).putLong(next).putInt(bytes.length).putInt(mode >>> 12);
    body.asSlice(length, end - length).fill((byte) 0);
    MemorySegment.copy(bytes, 0, body, ValueLayout.JAVA_BYTE, length, bytes.length);
    length = end;
    return true;
  }

  /** Returns the complete message. If {@code errno} is not 0, the body is omitted. */
  MemorySegment message(long unique, int errno) {
    long bodyBytes = errno == 0 ? length : 0;
    long start = PAGE - HEADER_BYTES;
    memory.set(INT, start, (int) (HEADER_BYTES + bodyBytes));
    memory.set(INT, start + 4, -errno);
    memory.set(LONG, start + 8, unique);
    return memory.asSlice(start, HEADER_BYTES + bodyBytes);
  }
}
