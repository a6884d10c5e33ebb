package io.polarj.pfs.nio;

import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;

/**
 * The state shared by both channel types: the open file, its options and its locks. Thread-safe.
 * Data is durable when a write returns.
 */
final class OpenFile {
  private final PolarFileSystem fileSystem;

  /** Remains usable while the file system closes its channels. */
  private final FileSystem mounted;

  private final PolarFile file;
  private final String path;
  private final OpenOptions options;
  private final long inode;

  OpenFile(PolarFileSystem fileSystem, String path, PolarFile file, OpenOptions options)
      throws IOException {
    this.fileSystem = fileSystem;
    this.mounted = fileSystem.mounted();
    this.path = path;
    this.file = file;
    this.options = options;
    this.inode = file.stat().inode();
  }

  boolean append() {
    return options.append();
  }

  void requireReadable() {
    if (!options.readable()) {
      throw new NonReadableChannelException();
    }
  }

  void requireWritable() {
    if (!options.writable()) {
      throw new NonWritableChannelException();
    }
  }

  /** Reads into the buffer's remaining space. Returns -1 at or beyond the end of the file. */
  int read(ByteBuffer target, long position) throws IOException {
    if (target.isReadOnly()) {
      throw new IllegalArgumentException("Read-only buffer");
    }
    if (!target.hasRemaining()) {
      return 0;
    }
    int bytes =
        PosixErrors.ofChannel(path, () -> file.read(position, MemorySegment.ofBuffer(target)));
    target.position(target.position() + bytes);
    return bytes == 0 ? -1 : bytes;
  }

  int write(ByteBuffer source, long position) throws IOException {
    int bytes = source.remaining();
    PosixErrors.ofChannel(
        path,
        () -> {
          file.write(position, MemorySegment.ofBuffer(source));
          return null;
        });
    source.position(source.limit());
    return bytes;
  }

  /** Appends atomically and returns the offset after the appended data. */
  long append(ByteBuffer source) throws IOException {
    int bytes = source.remaining();
    long end = PosixErrors.ofChannel(path, () -> file.append(MemorySegment.ofBuffer(source)));
    source.position(source.limit());
    return end + bytes;
  }

  long size() throws IOException {
    return PosixErrors.ofChannel(path, file::size);
  }

  /** Truncates the file if it is longer than {@code size}. */
  void truncate(long size) throws IOException {
    PosixErrors.ofChannel(
        path,
        () -> {
          if (size < file.size()) {
            file.truncate(size);
          }
          return null;
        });
  }

  void sync() throws IOException {
    PosixErrors.ofChannel(
        path,
        () -> {
          file.sync();
          return null;
        });
  }

  FileLock lock(FileLock lock) {
    if (lock.isShared()) {
      requireReadable();
    } else {
      requireWritable();
    }
    fileSystem.locks().add(inode, lock);
    return lock;
  }

  void unlock(FileLock lock) {
    fileSystem.locks().remove(inode, lock);
  }

  /** Called once, when the channel is closed. */
  void close(AutoCloseable channel) throws IOException {
    fileSystem.locks().removeAll(inode, channel);
    fileSystem.forget(channel);
    if (options.deleteOnClose()) {
      tryToDelete();
    }
    PosixErrors.ofChannel(
        path,
        () -> {
          file.close();
          return null;
        });
  }

  /** DELETE_ON_CLOSE is best effort: the name may be gone or may now be a directory. */
  private void tryToDelete() {
    try {
      mounted.unlink(path);
    } catch (IOException _) {
      // The file remains, but is still closed.
    }
  }
}
