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
 * The client's side of the protocol, sans-I/O: it survives the daemon. Requests wait while there is
 * no session or no room; what was sent and not answered when a session ends is sent again in the
 * next one, in order of numbers and before anything newer. Nothing is given up while a living
 * session has it (INV-RING-2): the daemon ends every request in time, and looks into the memory all
 * the time; a session in which it does not is abandoned. One thread at a time. Who is to be told of
 * something is handed out, to be told without a lock; pages are copied without one too, between
 * {@link #reserve} and {@link #submit}, and between an answer and {@link #fetched}.
 */
final class RingClient {
  /** What the daemon gets beyond a request's own time before it counts as hung. */
  private static final long GRACE_NANOS = 2_000_000_000L;

  static final long TICK_NANOS = 250_000_000L;

  /**
   * How many ticks a daemon may leave a question unseen before it counts as hung. Ticks and not
   * time, because none pass while this process stands still itself.
   */
  static final int MOST_SILENT_TICKS = 12;

  private static final int BATCH = 256;

  /** The way to the daemon while a session is on. */
  interface Daemon {
    /** Something was put into the ring. */
    void ring();

    /** Answered by {@link #raised}, or by the session's end. */
    void raise(long epoch);

    /** Ends the session; {@link #lost} was called before. */
    void abandon(String why);

    /** The memory has to stay until {@link #copied}, also when the session ends. */
    void copying();

    void copied();
  }

  /**
   * Somebody to be told of something, on the process's loop unless it may be any thread. {@code
   * read}: whose data is to be copied before that, or null. A thread that waits for it is told at
   * once and copies itself.
   */
  record News(boolean anyThread, ClientRequest read, Runnable tell) {}

  private record Raise(long epoch, long deadlineNanos, CompletableFuture<Void> done) {}

  private final String name;
  private final long clientId;
  private final TreeMap<Long, ClientRequest> sent = new TreeMap<>();
  private final ArrayDeque<ClientRequest> waiting = new ArrayDeque<>();
  private final List<Raise> raises = new ArrayList<>();
  private List<News> news = new ArrayList<>();
  private long epoch;
  private long nextNumber = 1;
  private String trouble = "it was not reached yet";
  private boolean closed;
  private long volumeBytes;
  private int restores;
  private Daemon daemon;
  private RingArea area;
  private DataSpace space;
  private long question;
  private int silentTicks;

  /** {@code name}: of the daemon, for errors. */
  RingClient(String name, long clientId, long epoch, long volumeBytes) {
    this.name = name;
    this.clientId = clientId;
    this.epoch = epoch;
    this.volumeBytes = volumeBytes;
  }

  /** The most that a daemon has told: volumes do not shrink. */
  long volumeBytes() {
    return volumeBytes;
  }

  /** The most that a daemon has told, before anybody hears of an answer that it came with. */
  int restores() {
    return restores;
  }

  /**
   * The same for all sessions, like the count of numbers: what a daemon has sent before it died,
   * and what arrives late, is then older than what the next one sends, and refused behind it (S7).
   */
  long clientId() {
    return clientId;
  }

  /** The epoch that the next session is to be opened with. */
  long wantedEpoch() {
    return raises.isEmpty() ? epoch : Math.max(epoch, raises.getLast().epoch());
  }

  boolean connected() {
    return area != null;
  }

  /** 0 while it may only read. */
  long epoch() {
    return epoch;
  }

  /** Whether nobody waits for the daemon. */
  boolean idle() {
    return sent.isEmpty() && waiting.isEmpty() && raises.isEmpty();
  }

  /**
   * Whether a write has a place for its data now: then the caller copies it there, and submits it
   * in any case. False: there is no need to, {@link #submit} does it when there is room.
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
      waiting.addFirst(request); // who waits for room must not wait for what this one has
    } else {
      request.session = null;
      waiting.add(request);
    }
    pump(now);
  }

  /** A session is on, under the epoch that was wanted when it was asked for. */
  void opened(Daemon way, RingArea memory, long sessionEpoch, long now) {
    if (closed) {
      return; // the session is about to end
    }
    daemon = way;
    area = memory;
    question = 0;
    silentTicks = 0;
    space = new DataSpace(memory.dataBytes());
    volumeBytes = Math.max(volumeBytes, memory.volumeBytes());
    restores = Math.max(restores, memory.restores());
    raised(sessionEpoch);
    for (Raise raise : raises) {
      daemon.raise(raise.epoch()); // asked for since
    }
    pump(now);
  }

  /**
   * The session is over; its memory is not touched any more. Answers that are in it still count.
   */
  void lost(String why) {
    if (area == null) {
      trouble = why;
      return;
    }
    while (area != null && takeAnswers(Integer.MAX_VALUE) > 0) {
      trouble = why; // the ring is read up to its edge, then from its start
    }
    forget(why);
  }

  private void forget(String why) {
    trouble = why;
    area = null;
    space = null;
    daemon = null;
    sent.descendingMap().values().forEach(waiting::addFirst);
    sent.clear();
    waiting.forEach(request -> request.session = null);
  }

  /** Ends when writes carry the epoch; older ones that have not ended by then fail with ESTALE. */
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

  /** The daemon's switch works under that epoch now. */
  void raised(long to) {
    epoch = Math.max(epoch, to);
    List<Raise> over = raises.stream().filter(raise -> raise.epoch() <= epoch).toList();
    raises.removeAll(over);
    over.forEach(raise -> tell(() -> raise.done().complete(null)));
  }

  /** It does not; writes keep the epoch they have. */
  void notRaised(long to, PfsException why) {
    List<Raise> over = raises.stream().filter(raise -> raise.epoch() == to).toList();
    raises.removeAll(over);
    over.forEach(raise -> tell(() -> raise.done().completeExceptionally(why)));
  }

  /** Whether {@link #poll} has something to do. */
  boolean pending() {
    return area != null && (RingArea.holds(area.answers()) || area.volumeBytes() > volumeBytes);
  }

  /** Takes answers out of the ring; returns how many there were. */
  int poll(long now) {
    if (area == null) {
      return 0;
    }
    volumeBytes = Math.max(volumeBytes, area.volumeBytes());
    int taken = takeAnswers(BATCH);
    if (taken > 0) {
      pump(now);
    }
    return taken;
  }

  private int takeAnswers(int most) {
    try {
      return area.answers()
          .read(
              (type, buffer, at, length) -> answered(RingAnswer.take(type, buffer, at, length)),
              most);
    } catch (BrokenPeerException | IndexOutOfBoundsException | IllegalArgumentException e) {
      abandon("it broke the protocol: " + e.getMessage());
      return 1;
    }
  }

  private void answered(RingAnswer answer) {
    ClientRequest request = sent.remove(answer.number());
    if (request == null) {
      throw new BrokenPeerException("an answer to request " + answer.number());
    }
    restores = Math.max(restores, area.restores());
    if (answer.error() == null && request.kind == RingRequest.READ) {
      request.arrived = true;
      daemon.copying();
      news.add(new News(request.sleeper != 0, request, () -> request.done.completed(null)));
    } else {
      end(request, answer.error());
    }
  }

  /** Their data was copied out of the shared memory. */
  void fetched(List<ClientRequest> reads, long now) {
    for (ClientRequest read : reads) {
      read.session.copied();
      giveBack(read);
    }
    pump(now);
  }

  private void giveBack(ClientRequest request) {
    if (request.session != null && request.session == daemon) {
      space.giveBack(request.place, request.bytes);
    }
    request.session = null;
  }

  private void abandon(String why) {
    Daemon left = daemon;
    forget(why);
    left.abandon(why);
  }

  /**
   * Looks for what is too old, and whether the daemon is awake. Every {@link #TICK_NANOS} unless it
   * is idle.
   */
  void tick(long now) {
    askWhetherItLooks();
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
        tell(() -> raise.done().completeExceptionally(error));
      }
      return late;
    });
    pump(now);
  }

  private void askWhetherItLooks() {
    if (area == null) {
      return;
    }
    if (area.seen() == question) {
      silentTicks = 0;
      question++;
      area.ask(question);
      daemon.ring();
    } else if (++silentTicks == MOST_SILENT_TICKS) {
      abandon(
          "it has not read its requests for "
              + MOST_SILENT_TICKS * TICK_NANOS / 1_000_000_000
              + " s");
    }
  }

  private String late() {
    return area == null
        ? nobody()
        : "the memory shared with the PolarSwitch daemon at "
            + name
            + " was full all the time; setting polarswitch.memory makes it larger";
  }

  private PfsException tooLate(Raise raise) {
    String why =
        area == null ? nobody() : "the PolarSwitch daemon at " + name + " has not done it in time";
    return new PfsException(Errno.EIO, "raising the epoch to " + raise.epoch() + ": " + why);
  }

  private String nobody() {
    return "the PolarSwitch daemon at "
        + name
        + " did not take it in time, for "
        + trouble
        + "; see whether it runs (`polarj status`), `polarj role polarswitch` starts one";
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
    PfsException over = new PfsException(Errno.EBADF, "the volume was closed");
    raises.forEach(raise -> tell(() -> raise.done().completeExceptionally(over)));
    raises.clear();
  }

  /** Whom to tell of what has ended since the last call. */
  List<News> takeNews() {
    if (news.isEmpty()) {
      return List.of();
    }
    List<News> now = news;
    news = new ArrayList<>();
    return now;
  }

  private void tell(Runnable listener) {
    news.add(new News(false, null, listener));
  }

  private void end(ClientRequest request, IOException error) {
    giveBack(request);
    news.add(new News(request.sleeper != 0, null, () -> request.done.completed(error)));
  }

  private void pump(long now) {
    boolean put = false;
    while (area != null && sent.size() < RingArea.MOST_REQUESTS && !waiting.isEmpty()) {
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
        Errno.ESTALE, request.describe() + ": the epoch was raised to " + epoch + " since");
  }

  private boolean send(ClientRequest request, long now) {
    if (request.memory != null && request.session == null) {
      if (!place(request)) {
        return false;
      }
      if (request.kind == RingRequest.WRITE) {
        request.copyIn(); // it is small, or had to wait: for a daemon, or for room
      }
    }
    if (request.number == 0) {
      request.number = nextNumber++;
    }
    RingRequest made =
        new RingRequest(
            request.kind,
            request.number,
            request.offset,
            request.bytes,
            request.place,
            request.epoch,
            Math.max(0, request.deadlineNanos - now),
            request.sleeper);
    if (!made.put(area.requests())) {
      abandon("it broke the protocol: it does not read the requests it answers");
      return false;
    }
    sent.put(request.number, request);
    return true;
  }

  /** Whether there was room for its data. */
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
