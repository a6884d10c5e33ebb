package io.polarj.pfs.polarswitch;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.RestoreCount;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteFromMemory;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The switch's state machine: sends pieces to leaders, follows hints, pauses, tries again, gives up
 * at the deadline. All on one loop; a timer runs only while something is in flight.
 */
final class SwitchCore {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchCore.class);
  private static final long SWEEP_NANOS = 5_000_000;
  private static final int HOPS_WITHOUT_PAUSE = 3;

  /** An election takes less than a second: whoever looks for its winner does not sleep over it. */
  private static final long LONGEST_SEARCH_PAUSE_NANOS = 100_000_000;

  /** A damaged block is repaired from other replicas within seconds, or there is none to do it. */
  private static final long LONGEST_REPAIR_NANOS = 30_000_000_000L;

  /** What takes longer is told, but not of every request. */
  private static final long LONG_NANOS = 10_000_000_000L;

  private static final long TELL_NANOS = 60_000_000_000L;

  private final EventLoop loop;
  private final Network network;
  private final RouteTable routes;
  private final SwitchSettings settings;
  private final long clientId;
  private long epoch;
  private final ArrayDeque<Piece> queue = new ArrayDeque<>();
  private final ArrayList<Piece> flights = new ArrayList<>();
  private final TreeMap<ChunkId, WriteLane> lanes = new TreeMap<>();
  private final Long2ObjectHashMap<Piece> reads = new Long2ObjectHashMap<>();
  private final TreeMap<Address, Link> links = new TreeMap<>();
  private long nextReadId = 1;

  /** The snapshot that is read, 0 for the present content. */
  private final int view;

  /** The newest snapshot that was heard of, or restore. */
  private volatile int snapshot;

  private boolean sweeping;
  private boolean fenced;
  private boolean closed;
  private long retries;
  private long nextTellNanos;

  SwitchCore(
      EventLoop loop,
      Network network,
      RouteTable routes,
      SwitchSettings settings,
      long clientId,
      long epoch,
      int view) {
    this.loop = loop;
    this.network = network;
    this.routes = routes;
    this.settings = settings;
    this.clientId = clientId;
    this.epoch = epoch;
    this.view = view;
    this.nextTellNanos = loop.clock().nanoTime();
  }

  void submit(VolumeIo io) {
    if (closed) {
      io.end(new PfsException(Errno.EBADF, io.describe() + ": the volume is closed"));
    } else if (fenced && io.write) {
      io.end(stale(io, "it was fenced before"));
    } else if (io.pieces.isEmpty()) {
      io.end(null); // a discard of less than a block
    } else {
      long now = loop.clock().nanoTime();
      for (Piece piece : io.pieces) {
        piece.begunNanos = now;
        queue.add(piece);
      }
      pump();
    }
  }

  /** Writes carry this epoch from now on; those under way under an older one fail. */
  void raiseEpoch(long newEpoch) {
    if (newEpoch <= epoch) {
      return;
    }
    ArrayList<Piece> all = new ArrayList<>(flights);
    all.addAll(queue);
    for (Piece piece : all) {
      if (piece.io.write) {
        fail(piece.io, stale(piece.io, "the epoch was raised to " + newEpoch));
      }
    }
    epoch = newEpoch;
    fenced = false;
  }

  /** What is under way fails when it takes longer than that from now on. */
  void endWithin(long nanos) {
    long limit = loop.clock().nanoTime() + nanos;
    flights.forEach(piece -> piece.endBy(limit));
    queue.forEach(piece -> piece.endBy(limit));
  }

  void close() {
    closed = true;
    ArrayList<Piece> all = new ArrayList<>(flights);
    all.addAll(queue);
    queue.clear();
    for (Piece piece : all) {
      fail(
          piece.io, new PfsException(Errno.EBADF, piece.io.describe() + ": the volume was closed"));
    }
    links.values().forEach(Link::close);
    links.clear();
  }

  /** Attempts beyond the first. */
  long retries() {
    return retries;
  }

  /**
   * A snapshot of that number has begun somewhere. Heard before a request ends: whatever is issued
   * after that end carries the number, and so is in no snapshot that the ended request is not in.
   */
  void heardOfSnapshot(int number) {
    if (number > snapshot) {
      snapshot = number;
    }
  }

  /** Restores that were heard of; they do not change what a snapshot shows. Any thread. */
  int restores() {
    return view == 0 ? RestoreCount.before(snapshot) : 0;
  }

  private void pump() {
    Iterator<Piece> waiting = queue.iterator();
    while (flights.size() < settings.maxInFlight() && waiting.hasNext()) {
      Piece piece = waiting.next();
      if (piece.io.ended()) {
        waiting.remove();
      } else if (!piece.io.write || !lane(piece).holds()) {
        waiting.remove();
        launch(piece);
      }
    }
    if (!(flights.isEmpty() && queue.isEmpty()) && !sweeping) {
      sweeping = true;
      loop.schedule(SWEEP_NANOS, this::sweep);
    }
  }

  private void launch(Piece piece) {
    if (piece.io.write) {
      lane(piece).begin(piece);
    } else {
      piece.id = nextReadId++;
      reads.put(piece.id, piece);
    }
    piece.place = flights.size();
    flights.add(piece);
    send(piece);
  }

  private WriteLane lane(Piece piece) {
    return lanes.computeIfAbsent(piece.chunk, chunk -> new WriteLane());
  }

  private void send(Piece piece) {
    Route route = routes.find(piece.chunk.index());
    long now = loop.clock().nanoTime();
    GroupMember target = route == null ? null : route.target(now);
    if (target == null) {
      pause(piece);
      return;
    }
    piece.node = target.node();
    piece.confirmations = route.confirmations();
    piece.awaiting = true;
    // Who may be busy gets longer every time; who is only asked whether it leads does not.
    piece.dueNanos = now + settings.attemptTimeoutNanos(route.led() ? piece.attempts : 0);
    piece.unanswered++;
    link(target.address()).send(message(piece));
  }

  private Message message(Piece piece) {
    if (!piece.io.write) {
      return new ReadRequest(piece.chunk, piece.id, piece.offset, piece.length(), view);
    }
    if (piece.discards()) {
      return new DiscardRequest(
          piece.chunk,
          epoch,
          clientId,
          piece.id,
          lane(piece).oldestPending(),
          piece.offset,
          piece.length(),
          snapshot);
    }
    if (network.encodesAtOnce()) {
      return new WriteFromMemory(
          piece.chunk,
          epoch,
          clientId,
          piece.id,
          lane(piece).oldestPending(),
          piece.offset,
          piece.memory.asByteBuffer(),
          snapshot);
    }
    return new WriteRequest(
        piece.chunk,
        epoch,
        clientId,
        piece.id,
        lane(piece).oldestPending(),
        piece.offset,
        piece.payload(),
        snapshot);
  }

  private Link link(Address address) {
    return links.computeIfAbsent(address, at -> network.connect(at, this::onMessage));
  }

  private void onMessage(Link from, Message message) {
    switch (message) {
      case WriteReply reply -> {
        heardOfSnapshot(reply.snapshot());
        WriteLane lane = lanes.get(reply.chunk());
        Piece piece =
            lane == null || reply.clientId() != clientId ? null : lane.find(reply.sequence());
        if (piece != null && piece.place >= 0) {
          piece.unanswered--;
          answered(piece, reply.status(), reply.leaderHint(), reply.message());
        }
      }
      case ReadReply reply -> {
        heardOfSnapshot(reply.snapshot());
        Piece piece = reads.get(reply.requestId());
        if (piece != null && piece.chunk.equals(reply.chunk())) {
          readAnswered(piece, reply);
        }
      }
      default -> LOG.warn("{} sent {}, which is not for a PolarSwitch", from.remote(), message);
    }
  }

  private void readAnswered(Piece piece, ReadReply reply) {
    if (reply.status() != Status.OK) {
      answered(piece, reply.status(), reply.leaderHint(), reply.message());
    } else if (view == 0 && RestoreCount.isBehind(reply.snapshot(), snapshot)) {
      piece.toBeRestored = true;
      refused(piece, Status.BUSY, 0, "it is still to be restored");
    } else if (reply.payload().length != piece.length()) {
      String wrong = reply.payload().length + " bytes instead of " + piece.length();
      answered(piece, Status.ERROR, 0, wrong);
    } else {
      piece.fill(reply.payload());
      answered(piece, Status.OK, 0, "");
    }
  }

  private void answered(Piece piece, Status status, int hint, String message) {
    switch (status) {
      case OK -> {
        Route route = routes.find(piece.chunk.index());
        if (route != null && piece.awaiting) {
          route.confirmed(piece.node);
        }
        finish(piece);
      }
      case STALE_EPOCH -> {
        fenced = true;
        fail(piece.io, stale(piece.io, message));
      }
      case NO_SNAPSHOT -> fail(piece.io, error(Errno.ENOENT, piece, status, message));
      case NO_SPACE -> fail(piece.io, error(Errno.ENOSPC, piece, status, message));
      case INVALID, ALREADY_EXISTS -> fail(piece.io, error(Errno.EINVAL, piece, status, message));
      case STALE_SEQUENCE -> fail(piece.io, error(Errno.EIO, piece, status, message));
      default -> refused(piece, status, hint, message);
    }
  }

  /** Not done, but it may be done elsewhere or later. */
  private void refused(Piece piece, Status status, int hint, String message) {
    if (!piece.awaiting) {
      return;
    }
    piece.lastRefusal = "node " + piece.node + " answered " + status + detail(message);
    if (status == Status.CORRUPT) {
      piece.endBy(piece.begunNanos + LONGEST_REPAIR_NANOS);
    }
    Route route = routes.find(piece.chunk.index());
    if (route == null) {
      pause(piece);
      return;
    }
    switch (status) {
      case BUSY, IN_DOUBT -> pause(piece, settings.backoffNanos(piece.attempts));
      case NOT_LEADER -> notLeader(piece, route, hint);
      default -> {
        LOG.debug("chunk {}: node {}: {} {}", piece.chunk, piece.node, status, message);
        route.refused(piece.node);
        routes.refresh(piece.chunk.index());
        pause(piece);
      }
    }
  }

  private void notLeader(Piece piece, Route route, int hint) {
    route.refused(piece.node);
    if (hint != 0 && !route.knows(hint)) {
      routes.refresh(piece.chunk.index());
    }
    boolean better = hint != piece.node && route.hinted(hint, loop.clock().nanoTime());
    if (better && piece.hops < HOPS_WITHOUT_PAUSE) {
      piece.hops++;
      retries++;
      send(piece);
    } else {
      pause(piece);
    }
  }

  /** Until it looks for the leader again. */
  private void pause(Piece piece) {
    long backoff = settings.backoffNanos(piece.attempts);
    pause(piece, Math.min(backoff, LONGEST_SEARCH_PAUSE_NANOS));
  }

  private void pause(Piece piece, long nanos) {
    piece.awaiting = false;
    piece.hops = 0;
    piece.dueNanos = loop.clock().nanoTime() + nanos;
    piece.attempts++;
  }

  private void sweep() {
    sweeping = false;
    long now = loop.clock().nanoTime();
    while (!queue.isEmpty() && now - queue.peek().deadlineNanos >= 0) {
      timeOut(queue.poll());
    }
    for (Piece piece : List.copyOf(flights)) {
      if (piece.place >= 0) {
        inspect(piece, now);
      }
    }
    pump();
  }

  private void inspect(Piece piece, long now) {
    if (!piece.told && now - piece.begunNanos >= LONG_NANOS && now - nextTellNanos >= 0) {
      piece.told = true;
      nextTellNanos = now + TELL_NANOS;
      LOG.warn("{} waits: {}", piece.io.describe(), late(piece, now));
    }
    if (now - piece.deadlineNanos >= 0) {
      timeOut(piece);
    } else if (now - piece.dueNanos >= 0) {
      if (piece.awaiting) {
        Route route = routes.find(piece.chunk.index());
        if (route != null) {
          route.silent(piece.node, now);
        }
        routes.refresh(piece.chunk.index());
        piece.attempts++;
      }
      retries++;
      send(piece);
    } else if (leaderFound(piece)) {
      piece.hops = 0;
      retries++;
      send(piece);
    }
  }

  /** Whether others have found the leader that this piece still waits for or looks for. */
  private boolean leaderFound(Piece piece) {
    Route route = routes.find(piece.chunk.index());
    return route != null && route.provenSince(piece.confirmations, piece.node);
  }

  private void timeOut(Piece piece) {
    if (piece.toBeRestored) {
      fail(
          piece.io,
          new PfsException(
              Errno.EAGAIN,
              piece.io.describe()
                  + ": the volume is being restored to a snapshot, and chunk "
                  + piece.chunk
                  + " is still to come; `polarj ctl snapshot list` shows its progress"));
      return;
    }
    fail(
        piece.io,
        new PfsException(
            Errno.EIO, piece.io.describe() + ": " + late(piece, loop.clock().nanoTime())));
  }

  private static String late(Piece piece, long now) {
    return "chunk %s has not done it for %.0f s (%d attempts; last, %s): see whether a majority of its ChunkServers is up"
        .formatted(
            piece.chunk, (now - piece.begunNanos) / 1e9, piece.attempts + 1, piece.lastRefusal);
  }

  private void finish(Piece piece) {
    if (piece.told) {
      LOG.info("{} waits no longer: chunk {} has done it", piece.io.describe(), piece.chunk);
    }
    land(piece);
    if (piece.io.pieceDone()) {
      settle(piece.io, WriteLane::end);
      piece.io.end(null);
    }
    pump();
  }

  private void fail(VolumeIo io, IOException error) {
    if (io.ended()) {
      return;
    }
    io.pieces.forEach(this::land);
    settle(io, WriteLane::giveUp);
    io.end(error);
    pump();
  }

  /**
   * The numbers of a write are free to be refused when all of it has ended, not piece by piece:
   * whoever repeats it after this switch has died repeats all of it.
   */
  private void settle(VolumeIo io, BiConsumer<WriteLane, Piece> end) {
    if (io.write) {
      for (Piece piece : io.pieces) {
        if (piece.id != 0) {
          end.accept(lane(piece), piece);
        }
      }
    }
  }

  /** Takes a piece out of everything it is in; answers that still come are not for it any more. */
  private void land(Piece piece) {
    if (piece.place < 0) {
      return;
    }
    Piece last = flights.removeLast();
    if (last != piece) {
      flights.set(piece.place, last);
      last.place = piece.place;
    }
    piece.place = -1;
    if (!piece.io.write) {
      reads.remove(piece.id);
    }
  }

  private PfsException stale(VolumeIo io, String message) {
    return new PfsException(
        Errno.ESTALE,
        io.describe()
            + ": a newer writer owns the volume, or it is being restored; epoch "
            + epoch
            + " is over"
            + detail(message));
  }

  private static PfsException error(Errno errno, Piece piece, Status status, String message) {
    return new PfsException(
        errno, piece.io.describe() + ": chunk " + piece.chunk + ": " + status + detail(message));
  }

  /** Most refusals need no more words than their status. */
  private static String detail(String message) {
    return message.isEmpty() ? "" : ": " + message;
  }
}
