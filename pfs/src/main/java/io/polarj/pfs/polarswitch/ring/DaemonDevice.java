package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.device.JoinedIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.RequestChecks;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.ThreadLoop;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * A device for a volume served by the host's PolarSwitch daemon.
 *
 * <p>Thread-safe. Callbacks run on the loop. If the daemon dies, the device keeps reconnecting and
 * retries pending requests through the next daemon until they time out.
 */
public final class DaemonDevice implements FencedDevice {
  private final ThreadLoop loop;
  private final VolumeOpener.Request request;
  private final DaemonClient client;

  private DaemonDevice(ThreadLoop loop, VolumeOpener.Request request, DaemonClient client) {
    this.loop = loop;
    this.request = request;
    this.client = client;
  }

  /**
   * Returns an opener that uses the daemon at {@code socket}.
   *
   * @param owner the display name of this process
   */
  public static VolumeOpener opener(
      ThreadLoop loop, Path socket, String owner, SwitchSettings settings) {
    return request -> open(loop, socket, request, owner, settings);
  }

  /**
   * Completes when the daemon has opened the volume. Waits up to the I/O timeout for a daemon to
   * start. The loop must not have a custom idle strategy other than a doorbell.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback forwards the outcome.
  public static CompletableFuture<DaemonDevice> open(
      ThreadLoop loop,
      Path socket,
      VolumeOpener.Request request,
      String owner,
      SwitchSettings settings) {
    CompletableFuture<DaemonDevice> result = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        long timeoutNanos = settings.ioTimeoutMillis() * 1_000_000L;
        DaemonClient client = new DaemonClient(loop, socket, request, owner, timeoutNanos);
        DaemonDevice device = new DaemonDevice(loop, request, client);
        client
            .open()
            .whenComplete((done, error) -> {
              if (error == null) {
                result.complete(device);
              } else {
                result.completeExceptionally(error);
              }
            });
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  /** Splits a transfer into parts that fit in shared memory. */
  private void transfer(int kind, long offset, MemorySegment memory, IoCallback done) {
    long bytes = memory.byteSize();
    RequestChecks.requireAligned(offset, bytes);
    if (!memory.isNative()) {
      throw new IllegalArgumentException("the segment must be native");
    }
    if (!admitted(kind != RingRequest.READ, offset, bytes, done)) {
      return;
    }
    long max = RingArea.MAX_TRANSFER_BYTES;
    int parts = (int) Math.ceilDiv(bytes, max);
    IoCallback each = parts == 1 ? done : new JoinedIo(parts, done);
    for (long at = 0; at < bytes; at += max) {
      long length = Math.min(max, bytes - at);
      client.submit(
          kind, offset + at, length, parts == 1 ? memory : memory.asSlice(at, length), each);
    }
  }

  private boolean admitted(boolean write, long offset, long bytes, IoCallback done) {
    PfsException refusal =
        RequestChecks.refusal(
            request.volume().name(),
            client.first().size(),
            write && client.first().readOnly(),
            offset,
            bytes);
    if (refusal != null) {
      loop.execute(() -> done.completed(refusal));
    }
    return refusal == null;
  }

  @Override
  public void read(long offset, MemorySegment target, IoCallback done) {
    transfer(RingRequest.READ, offset, target, done);
  }

  @Override
  public void write(long offset, MemorySegment source, IoCallback done) {
    transfer(RingRequest.WRITE, offset, source, done);
  }

  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    RequestChecks.requireAligned(offset, bytes);
    if (!admitted(true, offset, bytes, done)) {
      return;
    }
    long max = RingRequest.MAX_DISCARD_BYTES;
    long end = offset + bytes;
    IoCallback each = new JoinedIo((int) ((end - 1) / max - offset / max) + 1, done);
    for (long at = offset, next; at < end; at = next) {
      next = Math.min(end, (at / max + 1) * max);
      client.submit(RingRequest.DISCARD, at, next - at, null, each);
    }
  }

  @Override
  public long size() {
    return client.first().size();
  }

  @Override
  public int restores() {
    return client.restores();
  }

  @Override
  public boolean readOnly() {
    return client.first().readOnly();
  }

  @Override
  public void whenGrown(Runnable listener) {
    client.first().whenGrown(listener);
  }

  @Override
  public CompletableFuture<Long> refreshSize() {
    return client.first().refreshSize();
  }

  @Override
  public CompletableFuture<Void> raiseEpoch(long epoch) {
    if (request.snapshot() != 0) {
      return CompletableFuture.failedFuture(
          new PfsException(Errno.EROFS, "snapshot " + request.snapshot() + " cannot be written"));
    }
    return client.first().raiseEpoch(epoch);
  }

  @Override
  public void waitForStorage() {
    client.waitForStorage(true);
  }

  @Override
  public void restoreTimeout() {
    client.waitForStorage(false);
  }

  /** Fails the requests in flight with EBADF, on the loop. */
  @Override
  public void close() {
    client.close();
  }
}
