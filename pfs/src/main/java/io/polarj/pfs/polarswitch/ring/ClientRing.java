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
 * The threads around a {@link RingClient}: callers put their requests into the ring themselves, one
 * at a time; a thread that waits for its request is woken by the daemon and takes the answers out,
 * for all others the process's loop does. Threads copy what is large without holding each other up.
 */
final class ClientRing implements DoorbellPoller.Source {
  /** To copy that much takes no longer than another turn with the core. */
  private static final int COPIED_IN_TURN_BYTES = 16 << 10;

  private final ThreadLoop loop;
  private final DoorbellPoller poller;
  private final Path socket;
  private final long timeoutNanos;

  /** Used under its own lock. */
  private final RingClient core;

  // Under the core's lock.
  private final List<CompletableFuture<Long>> refreshes = new ArrayList<>();
  private DaemonLink.Way way;
  private boolean ticking;
  private int taken;

  private volatile long size;
  private volatile int restores;
  private volatile boolean readOnly;
  private volatile boolean patient;
  private volatile Runnable whenGrown = () -> {};

  /** The loop is to be given the ring as a source of {@code poller}. */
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
   * Does something with the core under its lock; then, without the lock, rings the daemon if there
   * is something for it, and tells of requests that ended.
   */
  private void locked(Runnable step) {
    List<RingClient.News> news;
    Doorbell ring;
    boolean grown;
    synchronized (core) {
      step.run();
      news = core.takeNews();
      ring = way == null ? null : way.takeRing();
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
    tell(news);
  }

  /** Who waits for a request first: it has only to be woken. */
  private void tell(List<RingClient.News> news) {
    List<ClientRequest> reads = new ArrayList<>(0);
    List<Runnable> forLoop = new ArrayList<>(0);
    for (RingClient.News one : news) {
      if (one.anyThread()) {
        one.tell().run();
        continue;
      }
      if (one.read() != null) {
        reads.add(one.read());
      }
      forLoop.add(one.tell());
    }
    fetch(reads);
    if (loop.inLoop() || loop.ended()) {
      forLoop.forEach(Runnable::run);
    } else if (!forLoop.isEmpty()) {
      loop.execute(() -> forLoop.forEach(Runnable::run));
    }
  }

  // Requests.

  /** {@link FencedDevice#waitForStorage}, or no longer. */
  void waitForStorage(boolean now) {
    patient = now;
  }

  private long limitNanos() {
    return patient ? FencedDevice.PATIENCE_NANOS : timeoutNanos;
  }

  void submit(int kind, long offset, long bytes, MemorySegment memory, IoCallback done) {
    long now = now();
    Sleeper sleeper = sleeperFor(done);
    int number = sleeper == null ? 0 : sleeper.number();
    ClientRequest made =
        new ClientRequest(kind, offset, bytes, memory, now + limitNanos(), done, number);
    if (sleeper != null) {
      ((IoWait) done).lieDown(new AnswerBed(sleeper, made));
    }
    if (kind == RingRequest.WRITE && bytes > COPIED_IN_TURN_BYTES && reserve(made)) {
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

  /** Whom the daemon is to wake: the thread that asks, if it waits itself; null: the loop. */
  private Sleeper sleeperFor(IoCallback done) {
    return done instanceof IoWait wait && wait.mayLieDown() ? poller.sleeper() : null;
  }

  /** Whoever is woken takes all answers that are there, and tells whom they are for. */
  private final class AnswerBed implements IoWait.Bed {
    private final Sleeper sleeper;
    private final ClientRequest request;

    AnswerBed(Sleeper sleeper, ClientRequest request) {
      this.sleeper = sleeper;
      this.request = request;
    }

    @Override
    public void sleepUntil(BooleanSupplier over) {
      while (!over.getAsBoolean()) {
        sleeper.sleepUnless(() -> over.getAsBoolean() || pending());
        if (!over.getAsBoolean()) {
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

  /** Under the core's lock. */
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

  /** Fails while there is no daemon, and when PolarCtrl does not tell it the size. */
  CompletableFuture<Long> refreshSize() {
    CompletableFuture<Long> result = new CompletableFuture<>();
    locked(() -> {
      if (core.connected()) {
        refreshes.add(result);
        way.refresh();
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

  /** The epoch that the next session is to be opened with. */
  long wantedEpoch() {
    synchronized (core) {
      return core.wantedEpoch();
    }
  }

  /** A session is on, under the epoch that was wanted when it was asked for. */
  void opened(DaemonLink.Way made, RingArea area, long epoch) {
    locked(() -> {
      way = made;
      core.opened(made, area, epoch, now());
    });
  }

  /** The session, or the attempt at one, is over. */
  void lost(String why) {
    locked(() -> {
      core.lost(why);
      if (way != null) {
        way.release();
      }
      way = null;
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
    List<CompletableFuture<Long>> over = new ArrayList<>();
    locked(() -> {
      core.poll(now());
      over.addAll(refreshes);
      refreshes.clear();
    });
    for (CompletableFuture<Long> waiting : over) {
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
