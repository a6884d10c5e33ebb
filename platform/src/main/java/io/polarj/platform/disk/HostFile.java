package io.polarj.platform.disk;

import io.polarj.platform.linux.SystemError;
import io.polarj.platform.loop.EventLoop;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Space management for a device that is a regular file. Does nothing for a real disk. Thread-safe.
 */
final class HostFile {
  private static final Logger LOG = LoggerFactory.getLogger(HostFile.class);

  /** Small, because some file systems need the whole range free even if it is already allocated. */
  private static final int PIECE_BYTES = 1 << 20;

  private final Path path;
  private volatile long size;

  /** Null for a real disk, or if the file system is unknown. */
  private final FileStore store;

  private volatile boolean unlimited;

  /** A sparse file that has filled up still releases its free blocks. */
  private volatile boolean sparse;

  private HostFile(Path path, long size, FileStore store) {
    this.path = path;
    this.size = size;
    this.store = store;
    this.unlimited = store == null;
  }

  static HostFile of(Path path, long size) {
    FileStore store = null;
    try {
      store = Files.isRegularFile(path) ? Files.getFileStore(path) : null;
    } catch (IOException e) {
      LOG.warn("{}: cannot determine its file system, so its free space is unknown", path, e);
    }
    return new HostFile(path, size, store);
  }

  /** The device's size in bytes. */
  long size() {
    return size;
  }

  /** Costs two system calls, or none if the file was fully allocated from the start. */
  HostSpace space() {
    if (unlimited) {
      return HostSpace.UNLIMITED;
    }
    try {
      long allocated = DeviceCalls.allocatedBytes(path.toString());
      sparse = sparse || allocated < size;
      if (sparse) {
        return new HostSpace(store.toString(), allocated, store.getUsableSpace());
      }
    } catch (IOException e) {
      LOG.warn(
          "{}: its file system does not report its free space; assuming that it is unlimited",
          path,
          e);
    }
    unlimited = true;
    return HostSpace.UNLIMITED;
  }

  void allocate(long offset, long bytes, EventLoop loop, IoCallback done) {
    runInBackground("allocate", () -> allocate(offset, bytes), loop, done);
  }

  void discard(long offset, long bytes, EventLoop loop, IoCallback done) {
    runInBackground("discard", () -> discard(offset, bytes), loop, done);
  }

  void grow(long bytes, EventLoop loop, IoCallback done) {
    if (store == null) {
      loop.execute(
          () -> done.completed(new IOException(path + " is not a file on a known file system")));
    } else {
      runInBackground("grow", () -> grow(bytes), loop, done);
    }
  }

  private void grow(long bytes) throws IOException {
    long target = bytes == 0 ? BlockDevices.fileSystemBytes(path) : bytes;
    if (target <= size) {
      return;
    }
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(1), target - 1);
      channel.force(true);
    } catch (IOException e) {
      throw new IOException(
          path + " cannot grow to " + ByteSize.format(target) + ": " + e.getMessage(), e);
    }
    size = target;
    unlimited = false;
  }

  @FunctionalInterface
  private interface Change {
    void make() throws IOException;
  }

  /** Runs the change on a new thread, since it may take seconds. The callback runs on the loop. */
  private void runInBackground(String what, Change change, EventLoop loop, IoCallback done) {
    if (store == null) {
      loop.execute(() -> done.completed(null));
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name(what + "-" + path.getFileName())
        .start(() -> {
          IOException error = tryChange(what, change);
          loop.execute(() -> done.completed(error));
        });
  }

  private IOException tryChange(String what, Change change) {
    try {
      change.make();
      return null;
    } catch (IOException e) {
      return e;
    } catch (RuntimeException e) {
      return new IOException(path + ": " + what + ": " + e, e);
    }
  }

  private int open() throws IOException {
    int fd = DeviceCalls.open(path.toString());
    if (fd < 0) {
      throw new IOException(path + ": open: " + SystemError.message(-fd));
    }
    return fd;
  }

  private void discard(long offset, long bytes) throws IOException {
    int fd = open();
    try {
      int result = DeviceCalls.punch(fd, offset, bytes);
      if (result < 0) {
        throw new IOException(path + ": fallocate: " + SystemError.message(-result));
      }
    } finally {
      DeviceCalls.close(fd);
    }
  }

  private void allocate(long offset, long bytes) throws IOException {
    int fd = open();
    try {
      for (long at = offset; at < offset + bytes; at += PIECE_BYTES) {
        int piece = (int) Math.min(PIECE_BYTES, offset + bytes - at);
        if (DeviceCalls.allocate(fd, at, piece) < 0) {
          fillHoles(at, piece);
        }
      }
    } catch (IOException e) {
      if (!DeviceCalls.isNoSpace(e)) {
        throw e;
      }
      throw new NoSpaceException(
          "%s needs %d MiB allocated before it can be used, but %s has only %d MiB left"
              .formatted(path, (bytes + (1 << 20) - 1) >> 20, store, store.getUsableSpace() >> 20),
          e);
    } finally {
      DeviceCalls.close(fd);
    }
  }

  /** Rewrites the pages that read as zeros, which allocates holes without changing the content. */
  void fillHoles(long offset, int bytes) throws IOException {
    try (FileChannel channel =
        FileAccess.probe(path).open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer piece = AlignedBuffers.allocate(bytes);
      while (piece.hasRemaining()) {
        if (channel.read(piece, offset + piece.position()) <= 0) {
          throw new EOFException(path + " ends at " + (offset + piece.position()));
        }
      }
      ByteBuffer zeros = AlignedBuffers.allocate(bytes);
      int at = 0;
      while (at < bytes) {
        int end = at;
        while (end < bytes && isZero(piece, end)) {
          end += BlockDevice.ALIGNMENT;
        }
        if (end > at) {
          channel.write(zeros.slice(0, end - at), offset + at);
        }
        at = end + BlockDevice.ALIGNMENT;
      }
    }
  }

  private static boolean isZero(ByteBuffer piece, int at) {
    ByteBuffer page = piece.slice(at, BlockDevice.ALIGNMENT);
    return page.get(0) == 0 && page.mismatch(ByteBuffer.allocate(BlockDevice.ALIGNMENT)) < 0;
  }
}
