package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The sans-I/O client side of the ring protocol. It survives daemon restarts.
 *
 * <p>Requests are queued while there is no session or no buffer space. Requests that are unanswered
 * when a session ends are resent in the next one, in order and before any newer request. A request
 * is never abandoned while a live session has it (INV-RING-2). Instead, the daemon must complete
 * every request by its deadline and acknowledge pings, or the whole session is abandoned.
 *
 * <p>Not thread-safe. Completions are returned to the caller to be run outside the lock. Data is
 * also copied outside the lock: between {@link #reserve} and {@link #submit}, and between a reply
 * and {@link #fetched}.
 */
final class RingClient {
  /** How long past a request's deadline the daemon may take before it is considered hung. */
  private static final long GRACE_NANOS = 2_000_000_000L;

  static final long TICK_NANOS = 250_000_000L;

  /**
   * The number of ticks a ping may go unacknowledged before the daemon is considered hung. Ticks
   * are counted instead of time so that a pause of this process does not count.
   */
  static final int MAX_SILENT_TICKS = 12;

  private static final int BATCH = 256;

  /** The connection to the daemon during a session. */
  interface Daemon {
    /** Signals that requests were enqueued. */
    void ring();

    /** Completed by {@link #raised} or by the end of the session. */
    void raise(long epoch);

    /** Ends the session. The client has already detached from it, as in {@link #lost}. */
    void abandon(String why);

    /** Pins the shared memory until {@link #copied}, even if the session ends. */
    void copying();

    void copied();
  }

  /**
   * A callback to run outside the lock.
   *
   * @param anyThread whether it may run on any thread instead of the loop. This is the case for a
   *     blocked caller, which is woken at once and copies its own data.
   * @param read the request whose data must be copied first, or null
   */
  record Completion(boolean anyThread, ClientRequest read, Runnable callback) {}

  private record Raise(long epoch, long deadlineNanos, CompletableFuture<Void> done) {}

  private final String name;
  private final long clientId;
  private final TreeMap<Long, ClientRequest> sent = new TreeMap<>();
  private final ArrayDeque<ClientRequest> waiting = new ArrayDeque<>();
  private final List<Raise> raises = new ArrayList<>();
  private List<Completion> completions = new ArrayList<>();
  private long epoch;
  private long nextNumber = 1;
  private String disconnectReason = "it has not been reached yet";
  private boolean closed;
  private long volumeBytes;
  private int restores;
  private Daemon daemon;
  private RingArea area;
  private DataSpace space;
  private long lastPing;
  private int silentTicks;

  /** {@code name} identifies the daemon in error messages. */
  RingClient(String name, long clientId, long epoch, long volumeBytes) {
    this.name = name;
    this.clientId = clientId;
    this.epoch = epoch;
    this.volumeBytes = volumeBytes;
  }

  /** Returns the largest size reported by any daemon. Volumes never shrink. */
  long volumeBytes() {
    return volumeBytes;
  }

  /**
   * Returns the highest restore count reported. Updated before the accompanying reply is delivered.
   */
  int restores() {
    return restores;
  }

  /**
   * The client ID and the request numbers carry over between sessions. A delayed write from a dead
   * daemon is therefore older than the next daemon's writes and is rejected after them (S7).
   */
  long clientId() {
    return clientId;
  }

  /** Returns the epoch with which to open the next session. */
  long wantedEpoch() {
    return raises.isEmpty() ? epoch : Math.max(epoch, raises.getLast().epoch());
  }

  boolean connected() {
    return area != null;
  }

  /** Returns the epoch, or 0 if read-only. */
  long epoch() {
    return epoch;
  }

  /** Returns whether no request is pending. */
  boolean idle() {
    return sent.isEmpty() && waiting.isEmpty() && raises.isEmpty();
  }

  /**
   * Tries to allocate a shared buffer for a write. On success the caller copies the data into it
   * and must then submit the request. Otherwise {@link #submit} copies the data once there is
   * space.
   */
  boolean reserve(ClientRequest request) {
    boolean free = request.kind == RingRequest.WRITE && area != null && waiting.isEmpty();
    if (!free || !place(request)) {
      return false;
    }
    daemon.copying();
    return true;
  }

  void submit(ClientRequest request, long now) {
    request.epoch = request.writes() ? epoch : 0;
    if (request.session != null) {
      request.session.copied();
    }
    if (closed) {
      end(request, new PfsException(Errno.EBADF, request.describe() + ": the volume is closed"));
      return;
    }
    if (request.session != null && request.session == daemon) {
      waiting.addFirst(
          request); // it holds a buffer, so it must not queue behind requests that need one
    } else {
      request.session = null;
      waiting.add(request);
    }
    pump(now);
  }

  /** Called when a session has been opened under {@code sessionEpoch}. */
  void opened(Daemon connection, RingArea memory, long sessionEpoch, long now) {
    if (closed) {
      return; // the session is about to end
    }
    daemon = connection;
    area = memory;
    lastPing = 0;
    silentTicks = 0;
    space = new DataSpace(memory.dataBytes());
    volumeBytes = Math.max(volumeBytes, memory.volumeBytes());
    restores = Math.max(restores, memory.restores());
    raised(sessionEpoch);
    for (Raise raise : raises) {
      daemon.raise(raise.epoch()); // requested after the session was
    }
    pump(now);
  }

  /** Called when the session has ended. Drains the remaining replies and stops using its memory. */
  void lost(String why) {
    if (area == null) {
      disconnectReason = why;
      return;
    }
    while (area != null && takeReplies(Integer.MAX_VALUE) > 0) {
      disconnectReason = why; // a read stops at the wrap-around, so repeat
    }
    forget(why);
  }

  private void forget(String why) {
    disconnectReason = why;
    area = null;
    space = null;
    daemon = null;
    sent.descendingMap().values().forEach(waiting::addFirst);
    sent.clear();
    waiting.forEach(request -> request.session = null);
  }

  /** Completes when the epoch is in effect. Older writes still pending then fail with ESTALE. */
  CompletableFuture<Void> raiseEpoch(long to, long deadlineNanos) {
    if (closed) {
      return CompletableFuture.failedFuture(
          new PfsException(Errno.EBADF, "raising the epoch to " + to + ": the volume is closed"));
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (to <= epoch) {
      done.complete(null);
      return done;
    }
    raises.add(new Raise(to, deadlineNanos, done));
    if (daemon != null) {
      daemon.raise(to);
    }
    return done;
  }

  /** Called when the daemon's switch uses the new epoch. */
  void raised(long to) {
    epoch = Math.max(epoch, to);
    List<Raise> completed = raises.stream().filter(raise -> raise.epoch() <= epoch).toList();
    raises.removeAll(completed);
    completed.forEach(raise -> addCompletion(() -> raise.done().complete(null)));
  }

  /** Called when raising the epoch failed. Writes keep the current epoch. */
  void notRaised(long to, PfsException why) {
    List<Raise> completed = raises.stream().filter(raise -> raise.epoch() == to).toList();
    raises.removeAll(completed);
    completed.forEach(raise -> addCompletion(() -> raise.done().completeExceptionally(why)));
  }

  /** Returns whether {@link #poll} has work to do. */
  boolean pending() {
    return area != null && (RingArea.holds(area.answers()) || area.volumeBytes() > volumeBytes);
  }

  /** Drains replies from the ring and returns their number. */
  int poll(long now) {
    if (area == null) {
      return 0;
    }
    volumeBytes = Math.max(volumeBytes, area.volumeBytes());
    int taken = takeReplies(BATCH);
    if (taken > 0) {
      pump(now);
    }
    return taken;
  }

  private int takeReplies(int limit) {
    try {
      return area.answers()
          .read(
              (type, buffer, at, length) -> answered(RingReply.take(type, buffer, at, length)),
              limit);
    } catch (BrokenPeerException | IndexOutOfBoundsException | IllegalArgumentException e) {
      abandon("it violated the protocol: " + e.getMessage());
      return 1;
    }
  }

  private void answered(RingReply answer) {
    ClientRequest request = sent.remove(answer.number());
    if (request == null) {
      throw new BrokenPeerException("unexpected reply to request " + answer.number());
    }
    restores = Math.max(restores, area.restores());
    if (answer.error() == null && request.kind == RingRequest.READ) {
      request.arrived = true;
      daemon.copying();
      completions.add(
          new Completion(request.sleeper != 0, request, () -> request.done.completed(null)));
    } else {
      end(request, answer.error());
    }
  }

  /** Called after the data of these reads has been copied out of shared memory. */
  void fetched(List<ClientRequest> reads, long now) {
    for (ClientRequest read : reads) {
      read.session.copied();
      release(read);
    }
    pump(now);
  }

  private void release(ClientRequest request) {
    if (request.session != null && request.session == daemon) {
      space.release(request.place, request.bytes);
    }
    request.session = null;
  }

  private void abandon(String why) {
    Daemon left = daemon;
    forget(why);
    left.abandon(why);
  }

  /**
   * Expires requests and checks that the daemon is responsive. Called every {@link #TICK_NANOS}
   * unless idle.
   */
  void tick(long now) {
    pingDaemon();
    for (ClientRequest request : sent.values()) {
      if (now - request.deadlineNanos > GRACE_NANOS) {
        abandon("it does not respond");
        break;
      }
    }
    waiting.removeIf(request -> {
      boolean late = now - request.deadlineNanos >= 0;
      if (late) {
        end(request, new PfsException(Errno.EIO, request.describe() + ": " + late()));
      }
      return late;
    });
    raises.removeIf(raise -> {
      boolean late = now - raise.deadlineNanos >= 0;
      if (late) {
        PfsException error = tooLate(raise);
        addCompletion(() -> raise.done().completeExceptionally(error));
      }
      return late;
    });
    pump(now);
  }

  private void pingDaemon() {
    if (area == null) {
      return;
    }
    if (area.lastAckedPing() == lastPing) {
      silentTicks = 0;
      lastPing++;
      area.ping(lastPing);
      daemon.ring();
    } else if (++silentTicks == MAX_SILENT_TICKS) {
      abandon(
          "it has not read its requests for "
              + MAX_SILENT_TICKS * TICK_NANOS / 1_000_000_000
              + " s");
    }
  }

  private String late() {
    return area == null
        ? noDaemonMessage()
        : "the memory shared with the PolarSwitch daemon at "
            + name
            + " stayed full until the timeout; increase polarswitch.memory";
  }

  private PfsException tooLate(Raise raise) {
    String why =
        area == null
            ? noDaemonMessage()
            : "the PolarSwitch daemon at " + name + " did not respond in time";
    return new PfsException(Errno.EIO, "raising the epoch to " + raise.epoch() + ": " + why);
  }

  private String noDaemonMessage() {
    return "the PolarSwitch daemon at "
        + name
        + " did not accept the request in time because "
        + disconnectReason
        + "; check `polarj status`, or start one with `polarj role polarswitch`";
  }

  void close() {
    closed = true;
    List<ClientRequest> all = new ArrayList<>(sent.values());
    all.addAll(waiting);
    sent.clear();
    waiting.clear();
    area = null;
    daemon = null;
    for (ClientRequest request : all) {
      end(request, new PfsException(Errno.EBADF, request.describe() + ": the volume was closed"));
    }
    PfsException completed = new PfsException(Errno.EBADF, "the volume was closed");
    raises.forEach(raise -> addCompletion(() -> raise.done().completeExceptionally(completed)));
    raises.clear();
  }

  /** Returns the completions since the last call. */
  List<Completion> takeCompletions() {
    if (completions.isEmpty()) {
      return List.of();
    }
    List<Completion> now = completions;
    completions = new ArrayList<>();
    return now;
  }

  private void addCompletion(Runnable listener) {
    completions.add(new Completion(false, null, listener));
  }

  private void end(ClientRequest request, IOException error) {
    release(request);
    completions.add(
        new Completion(request.sleeper != 0, null, () -> request.done.completed(error)));
  }

  private void pump(long now) {
    boolean put = false;
    while (area != null && sent.size() < RingArea.MAX_REQUESTS && !waiting.isEmpty()) {
      ClientRequest next = waiting.peek();
      if (next.writes() && next.epoch < epoch) {
        waiting.poll();
        end(next, stale(next));
      } else if (send(next, now)) {
        waiting.poll();
        put = true;
      } else {
        break;
      }
    }
    if (put && daemon != null) {
      daemon.ring();
    }
  }

  private PfsException stale(ClientRequest request) {
    return new PfsException(
        Errno.ESTALE,
        request.describe()
            + ": the epoch was raised to "
            + epoch
            + " after the write was submitted");
  }

  private boolean send(ClientRequest request, long now) {
    if (request.memory != null && request.session == null) {
      if (!place(request)) {
        return false;
      }
      if (request.kind == RingRequest.WRITE) {
        request.copyIn(); // the write is small, or had to wait for a daemon or for space
      }
    }
    if (request.number == 0) {
      request.number = nextNumber++;
    }
    RingRequest encoded =
        new RingRequest(
            request.kind,
            request.number,
            request.offset,
            request.bytes,
            request.place,
            request.epoch,
            Math.max(0, request.deadlineNanos - now),
            request.sleeper);
    if (!encoded.put(area.requests())) {
      abandon("it violated the protocol: it replied to requests without consuming them");
      return false;
    }
    sent.put(request.number, request);
    return true;
  }

  /** Allocates a shared buffer. Returns false if there is no space. */
  private boolean place(ClientRequest request) {
    long place = space.take(request.bytes);
    if (place < 0) {
      return false;
    }
    request.place = place;
    request.shared = area.data(place, request.bytes);
    request.session = daemon;
    return true;
  }
}
