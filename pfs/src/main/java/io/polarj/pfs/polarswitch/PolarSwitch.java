package io.polarj.pfs.polarswitch;

import io.polarj.pfs.device.IoKind;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.device.ReplyPolling;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.CompletableFuture;

/**
 * A volume of replicated chunks as a single device.
 *
 * <p>Thread-safe. Callbacks run on the switch's loop, or inline if the loop has terminated. A
 * request fails with EIO after the I/O timeout unless {@link #waitForStorage} was called. A write
 * that timed out may or may not have been applied, but it is never applied after a later write to
 * the same chunk.
 */
public final class PolarSwitch implements FencedDevice {
  private static final int MAX_POLLED_BYTES = 64 << 10;

  private final ReplyPolling polling = new ReplyPolling();
  private final EventLoop loop;
  private final SwitchCore core;
  private final OrderedWrites orderedWrites;
  private final RouteTable routes;
  private final SwitchSettings settings;
  private final VolumeInfo volume;
  private final int snapshot;
  private volatile boolean readOnly;
  private volatile boolean waitIndefinitely;
  private volatile FormatLevel level = FormatLevel.V0_2;
  private volatile String host;
  private final RouteSource source;
  private volatile long size;
  private volatile Runnable unwatch = () -> {};
  private volatile Runnable whenGrown = () -> {};

  private PolarSwitch(
      EventLoop loop,
      Network network,
      RouteSource source,
      VolumeInfo volume,
      long epoch,
      long clientId,
      SwitchSettings settings,
      int snapshot) {
    this.loop = loop;
    this.snapshot = snapshot;
    this.source = source;
    this.settings = settings;
    this.volume = volume;
    this.readOnly = epoch == 0;
    this.size = volume.sizeBytes();
    this.routes = new RouteTable(loop, source, volume.id(), this::updateSize);
    this.core = new SwitchCore(loop, network, routes, settings, clientId, epoch, snapshot);
    this.orderedWrites =
        new OrderedWrites(core::submit, volume, () -> loop.clock().nanoTime() + timeoutNanos());
  }

  /**
   * Opens a volume read-write under an epoch from {@code acquireWriter}. The future completes when
   * the first routes have arrived.
   *
   * @param loop the event loop, which must also be the network's
   * @param clientId a positive random number that is unique among all switches (S7)
   */
  public static CompletableFuture<PolarSwitch> open(
      EventLoop loop,
      Network network,
      RouteSource source,
      VolumeInfo volume,
      long epoch,
      long clientId,
      SwitchSettings settings) {
    if (epoch <= 0) {
      throw new IllegalArgumentException("epoch " + epoch + " was not granted by PolarCtrl");
    }
    return start(new PolarSwitch(loop, network, source, volume, epoch, clientId, settings, 0));
  }

  /** Opens a volume read-only. Writes fail with EROFS. */
  public static CompletableFuture<PolarSwitch> openReadOnly(
      EventLoop loop,
      Network network,
      RouteSource source,
      VolumeInfo volume,
      long clientId,
      SwitchSettings settings) {
    return start(new PolarSwitch(loop, network, source, volume, 0, clientId, settings, 0));
  }

  /**
   * Opens a snapshot read-only. Reads fail with ENOENT if the snapshot does not exist or if they
   * are beyond the size that the volume had at the time.
   */
  public static CompletableFuture<PolarSwitch> openSnapshot(
      EventLoop loop,
      Network network,
      RouteSource source,
      VolumeInfo volume,
      int snapshot,
      long clientId,
      SwitchSettings settings) {
    if (snapshot <= 0) {
      throw new IllegalArgumentException("snapshot " + snapshot + " of '" + volume.name() + "'");
    }
    return start(new PolarSwitch(loop, network, source, volume, 0, clientId, settings, snapshot));
  }

  /** Opens a volume or snapshot as specified by {@code request}. */
  public static CompletableFuture<PolarSwitch> open(
      EventLoop loop,
      Network network,
      RouteSource source,
      VolumeOpener.Request request,
      SwitchSettings settings) {
    VolumeInfo volume = request.volume();
    long id = request.clientId();
    if (request.snapshot() != 0) {
      return openSnapshot(loop, network, source, volume, request.snapshot(), id, settings);
    }
    return request.epoch() == 0
        ? openReadOnly(loop, network, source, volume, id, settings)
        : open(loop, network, source, volume, request.epoch(), id, settings);
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public int restores() {
    return core.restores();
  }

  @Override
  public boolean readOnly() {
    return readOnly;
  }

  @Override
  public void read(long offset, MemorySegment target, IoCallback done) {
    read(offset, target, timeoutNanos(), done);
  }

  /** Reads with an explicit timeout, after which the read fails with EIO. */
  public void read(long offset, MemorySegment target, long timeoutNanos, IoCallback done) {
    read(IoKind.READ, offset, target, timeoutNanos, done);
  }

  @Override
  public void readAsOfRefresh(long offset, MemorySegment target, IoCallback done) {
    IoKind kind = savesRoundTrips() && snapshot == 0 ? IoKind.READ_AS_OF_REFRESH : IoKind.READ;
    read(kind, offset, target, timeoutNanos(), done);
  }

  @Override
  public void refresh() {
    core.expireReadIndexes();
  }

  private void read(
      IoKind kind, long offset, MemorySegment target, long timeoutNanos, IoCallback done) {
    if (target.byteSize() <= MAX_POLLED_BYTES
        && done instanceof IoWait wait
        && wait.mayBlockInKernel()) {
      wait.pollWith(polling);
    }
    start(kind, 0, offset, target, SectorSet.NONE, timeoutNanos, done);
  }

  @Override
  public void write(long offset, MemorySegment source, IoCallback done) {
    write(offset, source, SectorSet.NONE, done);
  }

  @Override
  public void write(long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
    start(IoKind.WRITE, 0, offset, source, unchanged, timeoutNanos(), done);
  }

  @Override
  public void allowFormats(FormatLevel allowed) {
    level = allowed;
  }

  @Override
  public void runsOn(String ownHost) {
    host = ownHost;
  }

  private boolean savesRoundTrips() {
    return host != null && level.atLeast(FormatLevel.V0_6);
  }

  @Override
  public boolean ordersWrites() {
    return savesRoundTrips();
  }

  @Override
  public void writeInOrder(long offset, MemorySegment source, IoCallback done) {
    RequestChecks.requireAligned(offset, source.byteSize());
    if (admitted(true, offset, source.byteSize(), done)) {
      orderedWrites.add(offset, source, done);
      onLoop(done, orderedWrites::advance);
    }
  }

  /** Either all writes on a device use tickets or none does. */
  public void write(long offset, MemorySegment source, WriteTicket ticket, IoCallback done) {
    start(
        IoKind.WRITE, ticket.number(), offset, source, SectorSet.NONE, ticket.timeoutNanos(), done);
  }

  /** Fetches the volume size from PolarCtrl. */
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The callback only posts to the loop.
  public CompletableFuture<Long> refreshSize() {
    if (loop.ended()) {
      return CompletableFuture.failedFuture(closedError());
    }
    CompletableFuture<Long> result = new CompletableFuture<>();
    loop.execute(() ->
        source
            .routes(volume.id(), 0, 1)
            .whenComplete((reply, error) ->
                loop.execute(() -> {
                  if (error == null) {
                    take(reply);
                    result.complete(size);
                  } else {
                    result.completeExceptionally(error);
                  }
                })));
    return result;
  }

  @Override
  public CompletableFuture<Void> raiseEpoch(long epoch) {
    if (snapshot != 0) {
      return CompletableFuture.failedFuture(
          new PfsException(Errno.EROFS, "snapshot " + snapshot + " cannot be written"));
    }
    return refreshSize() // also learns of the snapshots that the previous writer knew about
        .thenAcceptAsync(
            known -> {
              core.raiseEpoch(epoch);
              readOnly = false;
            },
            loop::execute);
  }

  /** Returns the total number of retries. Exact only on the loop. */
  public long retries() {
    return core.retries();
  }

  /** Fails the requests in flight with EBADF, on the loop. */
  @Override
  public void close() {
    unwatch.run();
    if (loop.inLoop()) {
      core.close();
    } else {
      loop.execute(core::close);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback only posts to the loop.
  private static CompletableFuture<PolarSwitch> start(PolarSwitch device) {
    CompletableFuture<PolarSwitch> opened = new CompletableFuture<>();
    EventLoop loop = device.loop;
    loop.execute(() ->
        device
            .source
            .routes(device.volume.id(), 0, RouteRequest.MAX_COUNT)
            .whenComplete(
                (reply, error) -> loop.execute(() -> device.opened(reply, error, opened))));
    return opened;
  }

  private void opened(RouteReply reply, Throwable error, CompletableFuture<PolarSwitch> opened) {
    if (error != null) {
      opened.completeExceptionally(error);
    } else {
      take(reply);
      unwatch = source.watch(volume.id(), update -> loop.execute(() -> take(update)));
      opened.complete(this);
    }
  }

  private void take(RouteReply reply) {
    core.observeSnapshot(reply.volume().snapshot());
    routes.take(reply);
  }

  @Override
  public void whenGrown(Runnable listener) {
    whenGrown = listener;
  }

  private void updateSize(long now) {
    if (now > size) {
      size = now;
      whenGrown.run();
    }
  }

  /** Releases the whole ChunkServer blocks within the range. */
  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    discard(offset, bytes, 0, timeoutNanos(), done);
  }

  /** Discards with a ticket, like a write. */
  public void discard(long offset, long bytes, WriteTicket ticket, IoCallback done) {
    discard(offset, bytes, ticket.number(), ticket.timeoutNanos(), done);
  }

  private void discard(long offset, long bytes, long number, long timeoutNanos, IoCallback done) {
    RequestChecks.requireAligned(offset, bytes);
    long deadline = loop.clock().nanoTime() + timeoutNanos;
    onLoop(
        done,
        () -> {
          if (admitted(true, offset, bytes, done)) {
            core.submit(
                new VolumeIo(
                    number, offset, bytes, volume.id(), volume.chunkBytes(), deadline, done));
          }
        });
  }

  private void start(
      IoKind kind,
      long number,
      long offset,
      MemorySegment memory,
      SectorSet unchanged,
      long timeoutNanos,
      IoCallback done) {
    RequestChecks.requireAligned(offset, memory.byteSize());
    if (!memory.isNative()) {
      throw new IllegalArgumentException("the segment must be native");
    }
    long deadline = loop.clock().nanoTime() + timeoutNanos;
    onLoop(
        done,
        () -> {
          if (admitted(kind.isWrite(), offset, memory.byteSize(), done)) {
            VolumeIo io =
                new VolumeIo(
                    kind.isWrite(),
                    number,
                    offset,
                    memory,
                    volume.id(),
                    volume.chunkBytes(),
                    deadline,
                    done);
            if (kind.isWrite() && level.atLeast(FormatLevel.V0_4)) {
              io.encodePatches(unchanged);
            }
            if (kind == IoKind.READ_AS_OF_REFRESH) {
              io.preferredHost = host;
            }
            core.submit(io);
          }
        });
  }

  @Override
  public void waitForStorage() {
    waitIndefinitely = true;
  }

  @Override
  public void restoreTimeout() {
    waitIndefinitely = false;
    loop.execute(() -> core.endWithin(timeoutNanos()));
  }

  private long timeoutNanos() {
    return waitIndefinitely ? INFINITE_TIMEOUT_NANOS : settings.ioTimeoutMillis() * 1_000_000L;
  }

  private void onLoop(IoCallback done, Runnable step) {
    if (loop.inLoop()) {
      step.run();
    } else if (loop.ended()) {
      done.completed(closedError());
    } else {
      loop.execute(step);
    }
  }

  private PfsException closedError() {
    return new PfsException(
        Errno.EBADF, "volume '" + volume.name() + "' is closed and its event loop has stopped");
  }

  private boolean admitted(boolean write, long offset, long bytes, IoCallback done) {
    PfsException refusal =
        RequestChecks.refusal(volume.name(), size, write && readOnly, offset, bytes);
    if (refusal != null) {
      done.completed(refusal);
    }
    return refusal == null;
  }
}
