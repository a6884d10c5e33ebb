package io.polarj.platform.disk;

import io.polarj.platform.linux.SystemError;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.loop.Uninterruptible;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The io_uring device. Requests are submitted and completed on the loop, without another thread.
 * Calls from other threads are passed to the loop.
 */
final class UringBlockDevice implements BlockDevice {
  private static final Logger LOG = LoggerFactory.getLogger(UringBlockDevice.class);
  private final Path path;
  private final HostFile host;
  private final ThreadLoop loop;
  private final UringPoller ring;
  private final int fd;
  private final CountDownLatch gone = new CountDownLatch(1);
  private long inFlight;
  private boolean closing;

  private UringBlockDevice(Path path, HostFile host, ThreadLoop loop, UringPoller ring, int fd) {
    this.path = path;
    this.host = host;
    this.loop = loop;
    this.ring = ring;
    this.fd = fd;
  }

  /** Call on the loop. {@code size} is the file's size, a multiple of the alignment. */
  static UringBlockDevice open(Path path, long size, ThreadLoop loop) throws IOException {
    UringPoller ring = UringPoller.of(loop);
    int fd = DeviceCalls.openDirect(path.toString());
    if (fd < 0) {
      throw new IOException(path + ": open for direct I/O: " + SystemError.message(-fd));
    }
    return new UringBlockDevice(path, HostFile.of(path, size), loop, ring, fd);
  }

  Path path() {
    return path;
  }

  @Override
  public long size() {
    return host.size();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    AlignedBuffers.check(size(), offset, target);
    start(new UringRequest(this, UringOperation.READ, fd, offset, target, done));
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    AlignedBuffers.check(size(), offset, source);
    start(new UringRequest(this, UringOperation.WRITE, fd, offset, source, done));
  }

  /** Uses RWF_DSYNC, which saves the request and the wake-up of a separate flush. */
  @Override
  public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
    AlignedBuffers.check(size(), offset, source);
    start(new UringRequest(this, UringOperation.WRITE_DURABLY, fd, offset, source, done));
  }

  @Override
  public void flush(IoCallback done) {
    start(new UringRequest(this, UringOperation.FLUSH, fd, 0, null, done));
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

  /** Waits for requests in flight. On the loop it returns at once, and the last request closes. */
  @Override
  public void close() {
    if (loop.inLoop()) {
      closeOnLoop();
      return;
    }
    loop.execute(this::closeOnLoop);
    Uninterruptible.waitWhile(
        () -> gone.getCount() > 0 && !loop.ended(), () -> gone.await(20, TimeUnit.MILLISECONDS));
  }

  /** A callback that throws must not prevent the other completions. */
  void completed(IoCallback done, IOException error) {
    inFlight--;
    try {
      done.completed(error);
    } catch (Throwable e) {
      LOG.error("{}: the callback of an I/O failed", path, e);
    }
    closeWhenIdle();
  }

  private void start(UringRequest request) {
    if (loop.inLoop()) {
      startOnLoop(request);
    } else {
      loop.execute(() -> startOnLoop(request));
    }
  }

  private void startOnLoop(UringRequest request) {
    inFlight++;
    if (closing) {
      loop.execute(() -> request.fail(new IOException("the device is closed")));
    } else {
      ring.submit(request);
    }
  }

  private void closeOnLoop() {
    closing = true;
    closeWhenIdle();
  }

  private void closeWhenIdle() {
    if (closing && inFlight == 0 && gone.getCount() > 0) {
      DeviceCalls.close(fd);
      gone.countDown();
    }
  }
}
