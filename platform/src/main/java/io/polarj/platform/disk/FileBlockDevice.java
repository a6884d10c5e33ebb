package io.polarj.platform.disk;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Uninterruptible;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * The portable device: a FileChannel, with O_DIRECT where possible, whose blocking calls run on a
 * few threads. It is the reference implementation, and the fallback for kernels without io_uring.
 * Thread-safe; callbacks run on the loop.
 *
 * <p>The calls do not run on the loop because each takes 20 to 30 us, and a flush up to
 * milliseconds, during which the loop would serve nothing else. With a few requests in flight, four
 * threads reach three times the throughput of the loop alone. The cost is two thread handoffs per
 * request, which the io_uring engine avoids.
 */
final class FileBlockDevice implements BlockDevice {
  private static final int THREADS = 4;

  private final Path path;
  private final FileChannel channel;

  /** The same file opened with O_DSYNC, so that a write is durable when it returns. */
  private final FileChannel durable;

  private final HostFile host;
  private final EventLoop loop;
  private final ExecutorService workers;

  private FileBlockDevice(
      Path path, FileChannel channel, FileChannel durable, HostFile host, EventLoop loop) {
    this.path = path;
    this.channel = channel;
    this.durable = durable;
    this.host = host;
    this.loop = loop;
    this.workers =
        Executors.newFixedThreadPool(
            THREADS,
            Thread.ofPlatform().daemon().name("disk-" + path.getFileName() + "-", 0).factory());
  }

  /** Opens an existing file. The device's size is the file's, rounded down to the alignment. */
  static FileBlockDevice open(Path path, FileAccess access, EventLoop loop) throws IOException {
    FileChannel channel = access.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (access == FileAccess.BUFFERED) {
        // Recovery must not trust pages that a killed process left in the cache only.
        channel.force(false);
      }
      HostFile host = HostFile.of(path, channel.size() / ALIGNMENT * ALIGNMENT);
      FileChannel durable = access.open(path, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
      return new FileBlockDevice(path, channel, durable, host, loop);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  @Override
  public long size() {
    return host.size();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    AlignedBuffers.check(size(), offset, target);
    submit("read at ", offset, () -> readFully(offset, target), done);
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    AlignedBuffers.check(size(), offset, source);
    submit("write at ", offset, () -> writeFully(channel, offset, source), done);
  }

  /** Saves the second thread handoff of a separate flush. */
  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    AlignedBuffers.check(size(), offset, source);
    submit("durable write at ", offset, () -> writeFully(durable, offset, source), done);
  }

  @Override
  public void flush(IoCallback done) {
    submit("flush up to ", size(), () -> channel.force(false), done);
  }

  @Override
  public HostSpace hostSpace() {
    return host.space();
  }

  @Override
  public void allocate(long offset, long bytes, IoCallback done) {
    host.allocate(offset, bytes, loop, done);
  }

  @Override
  public void grow(long bytes, IoCallback done) {
    host.grow(bytes, loop, done);
  }

  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    host.discard(offset, bytes, loop, done);
  }

  @Override
  public void close() {
    workers.shutdown();
    Uninterruptible.awaitTermination(workers);
    try (channel) {
      durable.close();
    } catch (IOException e) {
      throw new UncheckedIOException("closing " + path, e);
    }
  }

  private void submit(String what, long bytes, BlockingIo io, IoCallback done) {
    try {
      workers.execute(() -> run(what, bytes, io, done));
    } catch (RejectedExecutionException e) {
      complete(done, new IOException(path + ": " + what + bytes + ": the device is closed", e));
    }
  }

  private void run(String what, long bytes, BlockingIo io, IoCallback done) {
    IOException error = null;
    try {
      io.run();
    } catch (IOException e) {
      String message = path + ": " + what + bytes + ": " + e.getMessage();
      error =
          DeviceCalls.isNoSpace(e) ? new NoSpaceException(message, e) : new IOException(message, e);
    } catch (RuntimeException e) {
      error = new IOException(path + ": " + what + bytes + ": " + e, e);
    }
    complete(done, error);
  }

  private void complete(IoCallback done, IOException error) {
    loop.execute(() -> done.completed(error));
  }

  /** Uses a duplicate, so that the position of the caller's buffer is unchanged. */
  private void readFully(long offset, ByteBuffer target) throws IOException {
    ByteBuffer view = target.duplicate();
    long at = offset;
    while (view.hasRemaining()) {
      int count = channel.read(view, at);
      if (count <= 0) {
        throw new EOFException("ends at " + at);
      }
      at += count;
    }
  }

  private static void writeFully(FileChannel channel, long offset, ByteBuffer source)
      throws IOException {
    ByteBuffer view = source.duplicate();
    long at = offset;
    while (view.hasRemaining()) {
      at += channel.write(view, at);
    }
  }

  private interface BlockingIo {
    void run() throws IOException;
  }
}
