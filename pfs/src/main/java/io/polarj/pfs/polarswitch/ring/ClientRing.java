package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.DoorbellPoller;
import io.polarj.platform.shm.Sleeper;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Makes a {@link RingClient} thread-safe.
 *
 * <p>Callers enqueue their own requests under a lock. The daemon directly wakes a thread that
 * blocks on its request, and that thread drains the replies. Otherwise the process's event loop
 * does. Large copies happen outside the lock.
 */
final class ClientRing implements DoorbellPoller.Source {
  /** Copies up to this size happen under the lock, which is cheaper than acquiring it twice. */
  private static final int MAX_LOCKED_COPY_BYTES = 16 << 10;

  private final ThreadLoop loop;
  private final DoorbellPoller poller;
  private final Path socket;
  private final long timeoutNanos;

  /** Guarded by its own monitor. */
  private final RingClient core;

  // Guarded by core.
  private final List<CompletableFuture<Long>> refreshes = new ArrayList<>();
  private DaemonLink.Endpoint endpoint;
  private boolean ticking;
  private int taken;

  private volatile long size;
  private volatile int restores;
  private volatile boolean readOnly;
  private volatile boolean waitIndefinitely;
  private volatile Runnable whenGrown = () -> {};

  /** The caller must register the new ring with {@code poller}. */
  ClientRing(
      ThreadLoop loop, DoorbellPoller poller, Path socket, long timeoutNanos, RingClient core) {
    this.loop = loop;
    this.poller = poller;
    this.socket = socket;
    this.timeoutNanos = timeoutNanos;
    this.core = core;
    this.size = core.volumeBytes();
    this.readOnly = core.epoch() == 0;
  }

  long size() {
    return size;
  }

  int restores() {
    return restores;
  }

  boolean readOnly() {
    return readOnly;
  }

  void whenGrown(Runnable listener) {
    whenGrown = listener;
  }

  private long now() {
    return loop.clock().nanoTime();
  }

  /**
   * Runs {@code step} under the core's lock. Then, outside the lock, rings the daemon's doorbell if
   * necessary and runs the completion callbacks.
   */
  private void locked(Runnable step) {
    List<RingClient.Completion> completions;
    Doorbell ring;
    boolean grown;
    synchronized (core) {
      step.run();
      completions = core.takeCompletions();
      ring = endpoint == null ? null : endpoint.takeRing();
      readOnly = core.epoch() == 0;
      grown = core.volumeBytes() > size;
      size = core.volumeBytes();
      restores = core.restores();
    }
    if (ring != null) {
      ring.ring();
    }
    if (grown) {
      loop.execute(() -> whenGrown.run());
    }
    dispatch(completions);
  }

  /** Notifies blocked threads first, because they only need a wakeup. */
  private void dispatch(List<RingClient.Completion> completions) {
    List<ClientRequest> reads = new ArrayList<>(0);
    List<Runnable> forLoop = new ArrayList<>(0);
    for (RingClient.Completion completion : completions) {
      if (completion.anyThread()) {
        completion.callback().run();
        continue;
      }
      if (completion.read() != null) {
        reads.add(completion.read());
      }
      forLoop.add(completion.callback());
    }
    fetch(reads);
    if (loop.inLoop() || loop.ended()) {
      forLoop.forEach(Runnable::run);
    } else if (!forLoop.isEmpty()) {
      loop.execute(() -> forLoop.forEach(Runnable::run));
    }
  }

  /** Enables or disables {@link FencedDevice#waitForStorage}. */
  void waitForStorage(boolean now) {
    waitIndefinitely = now;
  }

  private long limitNanos() {
    return waitIndefinitely ? FencedDevice.INFINITE_TIMEOUT_NANOS : timeoutNanos;
  }

  void submit(int kind, long offset, long bytes, MemorySegment memory, IoCallback done) {
    long now = now();
    Sleeper sleeper = sleeperFor(done);
    int number = sleeper == null ? 0 : sleeper.number();
    ClientRequest made =
        new ClientRequest(kind, offset, bytes, memory, now + limitNanos(), done, number);
    if (sleeper != null) {
      ((IoWait) done).parkIn(new ReplyParker(sleeper, made));
    }
    if (kind == RingRequest.WRITE && bytes > MAX_LOCKED_COPY_BYTES && reserve(made)) {
      made.copyIn();
    }
    locked(() -> {
      core.submit(made, now);
      startTicking();
    });
  }

  private boolean reserve(ClientRequest write) {
    synchronized (core) {
      return core.reserve(write);
    }
  }

  private void fetch(List<ClientRequest> reads) {
    if (!reads.isEmpty()) {
      reads.forEach(ClientRequest::copyOut);
      locked(() -> core.fetched(reads, now()));
    }
  }

  /** Returns the sleeper of the calling thread if it will block, or null to wake the loop. */
  private Sleeper sleeperFor(IoCallback done) {
    return done instanceof IoWait wait && wait.mayBlockInKernel() ? poller.sleeper() : null;
  }

  /** Parks a thread until its reply arrives. The woken thread drains and dispatches all replies. */
  private final class ReplyParker implements IoWait.Parker {
    private final Sleeper sleeper;
    private final ClientRequest request;

    ReplyParker(Sleeper sleeper, ClientRequest request) {
      this.sleeper = sleeper;
      this.request = request;
    }

    @Override
    public void sleepUntil(BooleanSupplier completed) {
      while (!completed.getAsBoolean()) {
        sleeper.sleepUnless(() -> completed.getAsBoolean() || pending());
        if (!completed.getAsBoolean()) {
          locked(() -> core.poll(now()));
        }
      }
      sleeper.leave();
      if (request.arrived) {
        fetch(List.of(request));
      }
    }

    @Override
    public void wake() {
      sleeper.wake();
    }
  }

  /** Requires the core's lock. */
  private void startTicking() {
    if (!ticking) {
      ticking = true;
      loop.schedule(RingClient.TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    locked(() -> {
      core.tick(now());
      ticking = false;
      if (!core.idle() || !refreshes.isEmpty()) {
        startTicking();
      }
    });
  }

  @Override
  public int poll() {
    locked(() -> taken = core.poll(now()));
    return taken;
  }

  @Override
  public boolean pending() {
    synchronized (core) {
      return core.pending();
    }
  }

  /** Fails if no daemon is connected or the daemon cannot get the size from PolarCtrl. */
  CompletableFuture<Long> refreshSize() {
    CompletableFuture<Long> result = new CompletableFuture<>();
    locked(() -> {
      if (core.connected()) {
        refreshes.add(result);
        endpoint.refresh();
        startTicking();
      } else {
        result.completeExceptionally(DaemonLink.gone(socket, "reconnecting"));
      }
    });
    return result;
  }

  CompletableFuture<Void> raiseEpoch(long epoch) {
    AtomicReference<CompletableFuture<Void>> result = new AtomicReference<>();
    locked(() -> {
      result.set(core.raiseEpoch(epoch, now() + timeoutNanos));
      startTicking();
    });
    return result.get();
  }

  /** Returns the epoch with which to open the next session. */
  long wantedEpoch() {
    synchronized (core) {
      return core.wantedEpoch();
    }
  }

  /** Called when a session has been opened under {@code epoch}. */
  void opened(DaemonLink.Endpoint made, RingArea area, long epoch) {
    locked(() -> {
      endpoint = made;
      core.opened(made, area, epoch, now());
    });
  }

  /** Called when the session has ended or could not be opened. */
  void lost(String why) {
    locked(() -> {
      core.lost(why);
      if (endpoint != null) {
        endpoint.release();
      }
      endpoint = null;
    });
    refreshed(DaemonLink.gone(socket, why));
  }

  void raised(long epoch, PfsException error) {
    locked(() -> {
      if (error == null) {
        core.raised(epoch);
      } else {
        core.notRaised(epoch, error);
      }
    });
  }

  void refreshed(PfsException error) {
    List<CompletableFuture<Long>> completed = new ArrayList<>();
    locked(() -> {
      core.poll(now());
      completed.addAll(refreshes);
      refreshes.clear();
    });
    for (CompletableFuture<Long> waiting : completed) {
      if (error == null) {
        waiting.complete(size);
      } else {
        waiting.completeExceptionally(error);
      }
    }
  }

  void close() {
    locked(core::close);
  }
}
