package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.shm.DoorbellPoller;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's session with the daemon, and its rings. The first daemon determines the ring count.
 *
 * <p>All writes use the first ring, because S7 requires one ordered sequence of numbers. Reads are
 * spread over all rings by thread to reduce lock contention. All rings share one PolarSwitch, so a
 * snapshot or restore seen on one ring applies to all (S8).
 *
 * <p>One thread per connection reads the socket and starts reconnecting when it closes.
 */
final class DaemonClient {
  private static final Logger LOG = LoggerFactory.getLogger(DaemonClient.class);
  private static final long RETRY_NANOS = 50_000_000L;

  private final ThreadLoop loop;
  private final DoorbellPoller poller;
  private final Path socket;
  private final VolumeOpener.Request request;
  private final String owner;
  private final long timeoutNanos;
  private final long openDeadlineNanos;
  private final CompletableFuture<Void> opened = new CompletableFuture<>();
  private final Answers answers = new Answers();

  /** Empty until a daemon has opened the volume. */
  private volatile List<ClientRing> rings = List.of();

  // Guarded by this.
  private DaemonLink link;
  private boolean closed;

  /** Must be called on the loop. */
  DaemonClient(
      ThreadLoop loop, Path socket, VolumeOpener.Request request, String owner, long timeoutNanos)
      throws IOException {
    this.loop = loop;
    this.poller = DoorbellPoller.of(loop);
    this.socket = socket;
    this.request = request;
    this.owner = owner;
    this.timeoutNanos = timeoutNanos;
    this.openDeadlineNanos = loop.clock().nanoTime() + timeoutNanos;
  }

  /**
   * Completes when a daemon has opened the volume, waiting for one to start if necessary. No other
   * method may be called before that.
   */
  CompletableFuture<Void> open() {
    connect();
    return opened;
  }

  void submit(int kind, long offset, long bytes, MemorySegment memory, IoCallback done) {
    ClientRing ring = kind == RingRequest.READ ? ringOf(Thread.currentThread()) : first();
    ring.submit(kind, offset, bytes, memory, done);
  }

  private ClientRing ringOf(Thread thread) {
    List<ClientRing> all = rings;
    return all.get(groupOf(thread.threadId(), all.size()));
  }

  /** Spreads thread IDs over the groups, whether they are consecutive or evenly spaced. */
  static int groupOf(long threadId, int groups) {
    long spread = (threadId * 0x9E3779B97F4A7C15L) >>> 32; // Fibonacci hashing
    return (int) ((spread * groups) >>> 32);
  }

  /** Returns the ring that tracks the epoch and the volume size. */
  ClientRing first() {
    return rings.getFirst();
  }

  void waitForStorage(boolean now) {
    rings.forEach(ring -> ring.waitForStorage(now));
  }

  /** Returns the highest restore count seen on any ring. */
  int restores() {
    int max = 0;
    for (ClientRing ring : rings) {
      max = Math.max(max, ring.restores());
    }
    return max;
  }

  void close() {
    DaemonLink left;
    synchronized (this) {
      closed = true;
      left = link;
    }
    List<ClientRing> all = rings;
    all.forEach(ClientRing::close);
    if (left != null) {
      left.hangUp();
    }
    loop.execute(() -> all.forEach(poller::remove));
  }

  private void connect() {
    Thread.ofVirtual().name("polarswitch-" + owner).start(this::runConnection);
  }

  /** Runs one connection until it ends, then schedules the next attempt. */
  private void runConnection() {
    DaemonLink connection = null;
    String why;
    try {
      connection = DaemonLink.connect(socket);
      why = connection.run(openMessage(connection), answers);
    } catch (IOException e) {
      why = e.getMessage();
    } catch (RuntimeException e) {
      LOG.error("Connection to the PolarSwitch daemon at {} failed", socket, e);
      why = e.toString();
    }
    boolean served = connection != null && connection.served();
    if (ended(connection, why)) {
      return;
    }
    if (served) {
      LOG.warn("Lost the PolarSwitch daemon at {} ({}); reconnecting", socket, why);
    }
    if (!opened.isDone() && loop.clock().nanoTime() - openDeadlineNanos >= 0) {
      opened.completeExceptionally(DaemonLink.gone(socket, why));
    }
    if (opened.isCompletedExceptionally()) {
      close();
    } else {
      loop.schedule(RETRY_NANOS, this::connect);
    }
  }

  private synchronized ControlMessage.Open openMessage(DaemonLink connection) {
    link = connection;
    if (closed) {
      connection.hangUp(); // closed while reconnecting
    }
    answers.epoch = rings.isEmpty() ? request.epoch() : first().wantedEpoch();
    return new ControlMessage.Open(
        ControlMessage.VERSION,
        poller.name(),
        request.volume().name(),
        request.volume().id(),
        answers.epoch,
        request.snapshot(),
        request.clientId(),
        rings.size(),
        owner);
  }

  /** Returns true if the client is closed and must not reconnect. */
  private boolean ended(DaemonLink connection, String why) {
    rings.forEach(ring -> ring.lost(why));
    if (connection != null) {
      connection.release();
    }
    synchronized (this) {
      link = null;
      return closed;
    }
  }

  /** Runs on the connection's thread. */
  private final class Answers implements DaemonLink.Listener {
    /** The epoch with which the session was requested. */
    private long epoch;

    @Override
    public void opened(DaemonLink connection, List<RingArea> areas) throws IOException {
      if (rings.isEmpty()) {
        List<ClientRing> first = IntStream.range(0, areas.size()).mapToObj(this::newRing).toList();
        rings = first;
        loop.execute(() -> first.forEach(poller::add));
      }
      if (areas.size() != rings.size()) {
        throw new IOException("the daemon has " + areas.size() + " rings, not " + rings.size());
      }
      for (int i = 0; i < areas.size(); i++) {
        rings.get(i).opened(connection.newEndpoint(), areas.get(i), i == 0 ? epoch : 0);
      }
      opened.complete(null);
    }

    private ClientRing newRing(int number) {
      RingClient core =
          new RingClient(
              socket.toString(),
              request.clientId(),
              number == 0 ? request.epoch() : 0,
              request.volume().sizeBytes());
      return new ClientRing(loop, poller, socket, timeoutNanos, core);
    }

    @Override
    public void refused(PfsException why) {
      opened.completeExceptionally(why); // no effect if the volume was opened before
    }

    @Override
    public void raised(long to, PfsException error) {
      first().raised(to, error);
    }

    @Override
    public void refreshed(PfsException error) {
      first().refreshed(error);
    }
  }
}
