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
 * A process's session with the daemon, and its rings: as many as the first daemon had for it. The
 * first ring carries everything that writes (S7 wants one count of numbers, in order), and reads
 * like the others. Which ring a thread reads through depends on the thread alone, so that groups of
 * threads do not meet at a lock. Behind all rings is one PolarSwitch, so what one has told of
 * snapshots and restores goes for all of them (S8).
 *
 * <p>A thread per connection reads the socket, whose end sets off the search for the next daemon.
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

  // Under the lock of this.
  private DaemonLink link;
  private boolean closed;

  /** On the loop. */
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
   * Ends when a daemon has opened the volume; one that is not there is waited for. Nothing else may
   * be called before.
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

  /** Neighbours, and threads that were started with others in between, go to different groups. */
  static int groupOf(long threadId, int groups) {
    long spread = threadId * 0x9E3779B97F4A7C15L >>> 32; // Fibonacci hashing
    return (int) (spread * groups >>> 32);
  }

  /** The ring that knows of the epoch and of the volume's size. */
  ClientRing first() {
    return rings.getFirst();
  }

  void waitForStorage(boolean now) {
    rings.forEach(ring -> ring.waitForStorage(now));
  }

  /** Whichever ring was told. */
  int restores() {
    int most = 0;
    for (ClientRing ring : rings) {
      most = Math.max(most, ring.restores());
    }
    return most;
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

  // Connections.

  private void connect() {
    Thread.ofVirtual().name("polarswitch-" + owner).start(this::runConnection);
  }

  /** From one connection's beginning to its end, which sets the next one off. */
  private void runConnection() {
    DaemonLink made = null;
    String why;
    try {
      made = DaemonLink.connect(socket);
      why = made.run(question(made), answers);
    } catch (IOException e) {
      why = e.getMessage();
    } catch (RuntimeException e) {
      LOG.error("the connection to the PolarSwitch daemon at {} failed", socket, e);
      why = e.toString();
    }
    boolean served = made != null && made.served();
    if (ended(made, why)) {
      return;
    }
    if (served) {
      LOG.warn("no PolarSwitch daemon at {} ({}); reconnecting", socket, why);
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

  private synchronized ControlMessage.Open question(DaemonLink made) {
    link = made;
    if (closed) {
      made.hangUp(); // while the next daemon was looked for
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

  /** Whether no other connection is wanted. */
  private boolean ended(DaemonLink made, String why) {
    rings.forEach(ring -> ring.lost(why));
    if (made != null) {
      made.release();
    }
    synchronized (this) {
      link = null;
      return closed;
    }
  }

  /** On the thread of the connection. */
  private final class Answers implements DaemonLink.Listener {
    /** That the session was asked for with. */
    private long epoch;

    @Override
    public void opened(DaemonLink made, List<RingArea> areas) throws IOException {
      if (rings.isEmpty()) {
        List<ClientRing> first = IntStream.range(0, areas.size()).mapToObj(this::newRing).toList();
        rings = first;
        loop.execute(() -> first.forEach(poller::add));
      }
      if (areas.size() != rings.size()) {
        throw new IOException("the daemon has " + areas.size() + " rings, not " + rings.size());
      }
      for (int i = 0; i < areas.size(); i++) {
        rings.get(i).opened(made.newWay(), areas.get(i), i == 0 ? epoch : 0);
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
      opened.completeExceptionally(why); // does nothing when it was open before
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
