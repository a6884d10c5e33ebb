package io.polarj.proxy.routing;

import io.netty.buffer.Unpooled;
import io.polarj.platform.clock.Clock;
import io.polarj.proxy.routing.Legs.Leg;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Purpose;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.protocol.link.ProxiedTls;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import io.polarj.sql.protocol.reply.ReplayGuard;
import io.polarj.sql.session.transfer.StateChange;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Routes the commands of one client, one at a time, and moves its session between nodes.
 *
 * <p>A command runs again only if its node said that it had no effect, if it cannot have had a
 * durable one, or with a ticket by which the primary finds the outcome of its earlier {@link
 * Attempts}. The primary also reports a lost transaction to the client. If a node is lost with
 * state that the proxy lacks, or with any other command, the client's session ends with a {@link
 * FinalError}. Confined to one event loop.
 */
public final class ProxySession {
  static final long OPEN_TIMEOUT_NANOS = 5_000_000_000L;

  /** A node gets one more second for every 4 MB of state that it must restore. */
  static final long OPEN_NANOS_PER_BYTE = 250;

  /** A bulky session that the primary has not accepted after this many attempts is closed. */
  static final int MAX_BULKY_OPENS = 3;

  /** An idle session waits while the primary has this many to accept, so as to delay no command. */
  static final int MAX_OPENING = 256;

  static final long IDLE_REPLICA_LINK_NANOS = 60_000_000_000L;

  /** What the proxy knows of a client before its login. {@code sessionKey} is unique, and not 0. */
  public record Client(
      InetAddress address,
      boolean tlsOffered,
      LongSupplier connectionIds,
      ConnectionMemory memory,
      long sessionKey) {}

  private final SessionIo io;
  private final Backends backends;
  private final Clock clock;
  private final Client client;
  private final SessionStore store;
  private final Legs legs;
  private final Router router;
  private final ClientOutput output;
  private final OffloadedRead offloaded;
  private final SessionEnd end;
  private final OpenTransaction transaction = new OpenTransaction();
  private final ArrayDeque<Packet> queue = new ArrayDeque<>();
  private long connectionId;
  private long commands;
  private int failedBulkyOpens;
  private boolean closed;

  /** Null unless the proxy is stopping. */
  private Drain drain;

  /** Whether the previous command arrived inside a transaction. */
  private boolean followsTransaction;

  /** The most recent one; null before the login has ended. */
  private LinkFrame.Status status;

  private boolean primaryWithholds;
  private Request request;

  /** When the session began to wait for its client or for a primary. */
  private long sinceNanos;

  /** The leg that was chosen for the request and is still being opened. */
  private Leg chosen;

  /** The leg that runs the login or the request. */
  private Leg running;

  /** Until the position arrives, the request goes to no node. It could otherwise serve the next. */
  private boolean positionWanted;

  /**
   * Whether a primary has accepted tickets. The format level then ensures that all nodes know them.
   */
  private boolean ticketsKnown;

  private boolean packetWanted;

  public ProxySession(SessionIo io, Backends backends, Clock clock, Client client) {
    this.io = io;
    this.backends = backends;
    this.clock = clock;
    this.client = client;
    store = new SessionStore(client.memory());
    legs = new Legs(io, store);
    router = new Router(backends, legs, store, clock);
    output = new ClientOutput(io, client.memory());
    end = new SessionEnd(io, backends, clock, output);
    offloaded = new OffloadedRead(io, legs, store);
    sinceNanos = clock.nanoTime();
  }

  /** Takes over the packet's payload. */
  public void received(Packet packet) {
    if (closed) {
      end.received(packet);
    } else {
      queue.add(packet);
      advance();
    }
  }

  /** The number of client packets that wait for their turn. */
  public int backlog() {
    return queue.size();
  }

  public void received(SessionIo.Link link, LinkFrame frame) {
    Leg leg = legs.of(link);
    switch (frame) {
      case LinkFrame.Data data when leg == null -> data.bytes().release();
      case LinkFrame _ when leg == null -> end.received(link, frame);
      case LinkFrame.Data data when status == null && !output.greeted() ->
          output.greet(leg.backend, data.bytes(), clock.nanoTime());
      case LinkFrame.Data data -> output.relay(data, request);
      case Position position -> leg.backend.advanceReceiptPosition(position);
      case Signal.SIDE_EFFECT -> {
        request.attempts.sideEffectAnnounced();
        link.send(Signal.SIDE_EFFECT);
      }
      case Signal.NESTED_EFFECT -> {
        request.attempts.nestedEffectAnnounced();
        link.send(frame);
      }
      case Signal.COMMIT -> {
        request.attempts.commitAnnounced(leg);
        link.send(frame);
      }
      case LinkFrame.Export export -> {
        request.attempts.exportAnnounced(export.file());
        link.send(frame);
      }
      case Signal.REPLY_LOST -> fail(FinalError.COMMITTED);
      case Signal.OUTCOME_UNKNOWN -> fail(FinalError.unknown("the primary"));
      case LinkFrame.Suspended(long token) -> transaction.suspended(token);
      case Report report -> reported(leg, report);
      case LinkFrame.Progress progress -> progressed(leg, progress);
      case Signal.WANT_PACKET -> packetWanted = true;
      case Signal.START_TLS -> io.startTls();
      case LinkFrame.StartCompression start -> io.startCompression(start.compression());
      case Signal.INTERRUPTED -> cancelOffloaded();
      case Signal.CLOSE -> {
        if (request != null && !leg.ready) {
          giveUp("the primary"); // Its successor has refused the session.
        } else {
          close(true);
        }
      }
      default -> throw new IllegalStateException("a node sent " + frame.getClass().getSimpleName());
    }
    advance();
  }

  public void linkClosed(SessionIo.Link link) {
    Leg leg = legs.of(link);
    offloaded.linkClosed(link);
    end.linkClosed(link);
    if (leg != null) {
      lost(leg);
    }
    advance();
  }

  /** {@link Position#NONE} leaves it to the replica to ask the primary. */
  public void commitPositionReceived(Position position) {
    positionWanted = false;
    if (!closed) {
      request.latestCommit = position;
      advance();
    }
  }

  public void clientClosed() {
    end.abandonInquiry();
    close(!queue.isEmpty() && new Request(queue.getLast(), 0).quits());
  }

  /**
   * Ends the session outside a command and a transaction. A refused command gets an error, so the
   * client knows that it has not run.
   */
  public void drain(Drain plan) {
    drain = plan;
    tick();
  }

  /** Withheld state may be a cursor that the client is fetching. */
  private boolean drained() {
    return drain != null && !store.hasStatementData() && !transaction.exists() && !primaryWithholds;
  }

  /** Whether the client is logged in and has no command in progress. */
  public boolean awaitsCommand() {
    return !closed && status != null && request == null;
  }

  /** Whether the session has locks, a transaction or state that only the primary knows. */
  public boolean holdsState() {
    return transaction.exists() || store.hasUserLocks() || primaryWithholds;
  }

  /** Whether the session only waits for its client, so that one tick per second suffices. */
  public boolean idle() {
    return awaitsCommand() && drain == null && legs.home() != null && legs.home().ready;
  }

  /** Call after each change of the backends, and several times per second. */
  public void tick() {
    long now = clock.nanoTime();
    end.tick();
    for (Leg leg : legs.all()) {
      if (!closed) {
        inspect(leg, now);
      }
    }
    if (!closed && status != null && legs.home() == null && mayMoveToPrimary(now)) {
      home(); // KILL, the process list and user locks need the session on the primary.
    }
    advance();
    offloaded.tick(now);
    if (!closed && running == null && !positionWanted) {
      checkTimeouts(now);
    } else if (!closed && drain != null && request != null && request.dumpsBinlog()) {
      close(true); // The consumer resumes from its position.
    }
  }

  /** Idle sessions take turns, unless they have locks, which a new primary keeps only briefly. */
  private boolean mayMoveToPrimary(long now) {
    Backend primary = backends.primary(now);
    return primary != null
        && (primary.opening.get() < MAX_OPENING || request != null || holdsState());
  }

  private void inspect(Leg leg, long now) {
    boolean gone = leg.backend.state == Backend.State.GONE;
    long openNanos = OPEN_TIMEOUT_NANOS + store.bytes() * OPEN_NANOS_PER_BYTE;
    boolean stuck = !leg.ready && leg != running && now - leg.usedNanos > openNanos;
    if (stuck || (gone && leg.home())) {
      lost(leg);
    } else if (leg.home()) {
      if (request == null && running == null && leg != transaction.holder()) {
        leg.releaseIdleReceipt(now);
      }
      if (leg.acceptsTickets
          && leg != running
          && leg != transaction.holder()
          && leg.backend.takePositionRefresh(now)) {
        leg.link.send(Signal.WANT_POSITION);
      }
    } else if (leg == running) {
      if (gone && leg != transaction.holder() && !request.answered) {
        lost(leg);
      } else {
        offloaded.showIfSlow(leg, request, now);
      }
    } else if (leg != transaction.holder()
        && (leg.backend.state != Backend.State.SERVING
            || now - leg.usedNanos > IDLE_REPLICA_LINK_NANOS)) {
      release(leg, true);
    }
  }

  private void checkTimeouts(long now) {
    if (status == null || request != null) {
      if (now - sinceNanos > backends.primaryWaitNanos()) {
        giveUp(FinalError.NO_PRIMARY, 0);
      }
    } else if (now - sinceNanos > TimeUnit.SECONDS.toNanos(status.waitTimeoutSeconds())) {
      SqlError idle = SqlError.CLIENT_INTERACTION_TIMEOUT;
      output.writeError(idle, idle.message(), 0);
      close(false);
    } else if (drained() && drain.closesAfterIdle(now - sinceNanos, now)) {
      close(true);
    }
  }

  private void advance() {
    if (closed || positionWanted) {
      return;
    }
    if (running != null) {
      forwardWantedPacket();
    } else if (status == null) {
      running = home();
    } else if (request != null || takeRequest()) {
      dispatch();
    }
  }

  /** The response to an early greeting stays queued until a node asks, in case this one is lost. */
  private void forwardWantedPacket() {
    boolean ahead = !output.greeted() && output.greeter().greetedEarly();
    if (queue.isEmpty() || !(packetWanted || ahead)) {
      return;
    }
    Packet packet = queue.element();
    if (request != null) {
      request.forwarded(packet);
    }
    if (!running.sentAhead) {
      send(
          running,
          packet,
          false,
          false,
          false,
          ProxiedTls.describe(io.tls()),
          Position.NONE,
          Ticket.NONE);
    }
    running.sentAhead = !packetWanted;
    if (packetWanted) {
      packetWanted = false;
      queue.remove().payload().release();
    }
  }

  private boolean takeRequest() {
    if (queue.isEmpty()) {
      return false;
    }
    request = new Request(queue.remove(), ++commands);
    sinceNanos = clock.nanoTime();
    if (request.quits()) {
      close(true);
    } else if (drained() && drain.refuses(request, followsTransaction, sinceNanos)) {
      Request last = lastRequest();
      releaseAll(true);
      end.fail(last, FinalError.PROXY_STOPS);
    }
    followsTransaction = transaction.exists();
    return !closed;
  }

  private void dispatch() {
    // A late cancellation must not hit the next statement.
    Leg leg = chosen != null || offloaded.cancelling() ? chosen : choose();
    if (leg == null) {
      return;
    }
    leg.loaded(true);
    positionWanted = needsPosition(leg) && io.requestCommitPosition(legs.home().backend);
    if (!leg.ready || positionWanted) {
      chosen = leg;
      return;
    }
    chosen = null;
    running = leg;
    leg.reading(request.restricted || !leg.home());
    request.triedOnPrimary |= request.restricted;
    leg.usedNanos = clock.nanoTime();
    // A leg that was chosen after the position arrived may lead to a node of release 0.4.
    Position latestCommit = leg.strict ? request.latestCommit : null;
    send(
        leg,
        request.nextAttempt(),
        transaction.heldBeside(leg),
        router.shouldDeclineReport(request, leg),
        request.restricted,
        leg.state.catchUp(),
        Objects.requireNonNullElse(latestCommit, Position.NONE),
        leg.home() && !request.restricted
            ? request.attempts.begin(
                leg,
                transaction.detached(),
                request.betweenRows(),
                request.intent(store) != Intent.WRITE)
            : Ticket.NONE);
  }

  /** Most commands inside a transaction use its snapshot, so the replica asks for the others. */
  private boolean needsPosition(Leg leg) {
    return request.latestCommit == null
        && transaction.holder() == null
        && !leg.home()
        && leg.strict
        && legs.home() != null
        && legs.home().strict;
  }

  private static void send(
      Leg leg,
      Packet packet,
      boolean aside,
      boolean declineReport,
      boolean restricted,
      List<StateChange> changes,
      Position latestCommit,
      Ticket ticket) {
    leg.link.send(
        new LinkFrame.Command(
            packet.payload(),
            packet.sequence(),
            packet.discard(),
            aside,
            declineReport,
            restricted,
            changes,
            latestCommit,
            ticket));
  }

  /** Returns null if the request must wait for a primary. */
  private Leg choose() {
    request.movableQuery = false;
    request.restricted = false;
    if (request.primaryOnly
        || request.betweenRows()
        || transaction.detached()
        || request.attempts.needsPrimary()) {
      return home();
    }
    if (transaction.holder() != null) {
      return transaction.holder();
    }
    Backend replica = primaryWithholds ? null : router.replicaFor(request, status, connectionId);
    if (replica == null) {
      return home();
    }
    Leg leg = legs.to(replica);
    return leg != null ? leg : open(replica, Purpose.OFFLOAD);
  }

  /** The leg to the primary, opened if necessary; null if there is no primary. */
  private Leg home() {
    Backend primary = legs.home() == null ? backends.primary(clock.nanoTime()) : null;
    if (primary == null) {
      return legs.home();
    }
    if (status != null) {
      return open(primary, Purpose.HOME);
    }
    if (!output.greeter().greetedEarly()) {
      connectionId = client.connectionIds().getAsLong();
    }
    return open(primary, Purpose.LOGIN);
  }

  private Leg open(Backend backend, Purpose purpose) {
    Leg leg = legs.open(backend, clock.nanoTime());
    leg.opening(purpose == Purpose.HOME);
    leg.link.send(
        new LinkFrame.Open(
            purpose,
            connectionId,
            client.address(),
            client.tlsOffered(),
            purpose == Purpose.LOGIN
                ? output.greeter().begin(backend, connectionId, clock.nanoTime())
                : leg.state.catchUp(),
            true,
            client.sessionKey(),
            transaction.suspension()));
    return leg;
  }

  private void reported(Leg leg, Report report) {
    if (leg == running) {
      output.completeReply(request);
    }
    leg.reported(report.status());
    ticketsKnown |= leg.acceptsTickets;
    if (!leg.ready && status != null) {
      leg.accepted(); // The node only confirms the state that it was sent.
      failedBulkyOpens = 0;
      transaction.opened(leg, report.status().holdsNode());
      return;
    }
    if (!storeChanges(leg, report)) {
      return;
    }
    if (report.outcome() == Outcome.LEAVING) {
      left(leg);
      return;
    }
    adoptStatus(leg, report);
    leg.accepted();
    stopRunning();
    if (request != null) {
      finish(leg, report);
    }
  }

  private void progressed(Leg leg, LinkFrame.Progress progress) {
    output.completeReply(request);
    request.advance(progress, ++commands);
    leg.reported(progress.report().status());
    if (storeChanges(leg, progress.report())) {
      adoptStatus(leg, progress.report());
      leg.loaded(true);
      if (leg.home()) {
        request.attempts.runsOn(leg, true);
      }
    }
  }

  /** Returns false if the session has ended for lack of memory. */
  private boolean storeChanges(Leg leg, Report report) {
    leg.state.report(report.changes());
    if (!store.withinLimit()) {
      // A client that has its reply reads the error after its next command.
      SqlError error = SqlError.PROXY_MEMORY_LIMIT;
      output.writeError(
          error,
          error.message(),
          request == null || request.answered ? 1 : request.packet.sequence() + 1);
      close(false);
    }
    return !closed;
  }

  private void adoptStatus(Leg leg, Report report) {
    if (status == null || status.maxPacketBytes() != report.status().maxPacketBytes()) {
      io.limitPackets(report.status().maxPacketBytes());
    }
    status = report.status();
    if (leg.home()) {
      primaryWithholds = status.withholds();
    }
    if (report.endedTransaction() && transaction.heldBeside(leg)) {
      release(transaction.holder(), true);
    }
    transaction.reported(leg, status.holdsNode());
  }

  private void left(Leg leg) {
    leg.backend.failed(clock.nanoTime());

    transaction.detachFrom(leg);
    release(leg, true);
  }

  private void finish(Leg leg, Report report) {
    if (report.outcome() == Outcome.DONE) {
      backends.completed(leg.backend, request.report);
      request.packet.payload().release();
      request = null;
      return;
    }
    if (report.rest() != null) {
      request.packet.payload().release();
      request =
          new Request(
              new Packet(
                  Unpooled.wrappedBuffer(report.rest()), report.restSequence(), Discard.NONE),
              ++commands);
      request.continued = true;
    }
    router.returned(request, leg, report.outcome(), transaction.holder() != null);
  }

  private void stopRunning() {
    if (running != null) {
      running.reading(false);
    }
    running = null;
    packetWanted = false;
    sinceNanos = clock.nanoTime();
    offloaded.ended();
  }

  private void cancelOffloaded() {
    if (running != null && !running.home()) {
      offloaded.cancel(running.backend, connectionId, clock.nanoTime());
    }
  }

  /** The link has broken, or its node was replaced. */
  private void lost(Leg leg) {
    leg.backend.failed(clock.nanoTime());
    if ((leg == transaction.holder() && !mayLoseTransaction(leg))
        || (leg.home() && primaryWithholds && !(ticketsKnown && leg.restartable))
        || (leg == running && !mayRunAgain(leg))) {
      giveUp("node " + leg.backend.member().name());
    } else if (refusedBulk(leg) && ++failedBulkyOpens >= MAX_BULKY_OPENS) {
      giveUp(FinalError.BULKY_SESSION, backends.primaryWaitNanos());
    } else {
      if (!leg.home() && (leg == running || leg == chosen) && request.report) {
        request.failedOn(leg.backend);
      }
      transaction.detachFrom(leg);
      release(leg, false);
    }
  }

  /** A command that runs aside still relies on the transaction. */
  private boolean mayLoseTransaction(Leg leg) {
    return ticketsKnown && leg.restartable && (running == null || running == leg);
  }

  private boolean refusedBulk(Leg leg) {
    return !leg.ready && leg.backend.state == Backend.State.SERVING && store.bulky();
  }

  private boolean mayRunAgain(Leg leg) {
    if (request == null) {
      return !output.greeted();
    }
    // The primary ends the rows with error 1213, which must also end the client's transaction.
    if (request.answered
        && !(request.betweenRows() && ticketsKnown && !transaction.heldBeside(leg))) {
      return false;
    }
    // Inside a transaction, BEGIN commits.
    return !leg.home()
        || request.restricted
        || (leg != transaction.holder() && request.intent(store).repeatable())
        || request.attempts.retryAfterLoss(
            leg.backend, clock.nanoTime(), backends.primaryWaitNanos());
  }

  /** Closes a leg. A request that it was given is routed again. */
  private void release(Leg leg, boolean orderly) {
    legs.close(leg, orderly);
    primaryWithholds &= !leg.home();
    if (leg == running) {
      output.abandonReply();
    }
    if (leg == running && status == null) {
      running = null; // The login keeps its deadline.
    } else if (leg == running) {
      stopRunning();
    }
    if (leg == chosen) {
      chosen = null;
    }
    transaction.closed(leg);
  }

  /** Ends a session that cannot continue after the loss of that node. */
  private void giveUp(String node) {
    if (ticketsKnown && request != null) {
      giveUp(FinalError.noEffect(node), backends.primaryWaitNanos());
    } else {
      fail(FinalError.unknown(node));
    }
  }

  /** If the command may have had an effect, its client waits that long for a primary to tell. */
  private void giveUp(FinalError ifWithoutEffect, long waitNanos) {
    Request last = lastRequest();
    if (last != null && running != null && running.home() && !last.restricted) {
      last.attempts.lost();
    }
    if (last == null || last.attempts.withoutEffect()) {
      fail(ifWithoutEffect);
    } else if (ticketsKnown && last.attempts.forInquiry().present() && last.acceptsError()) {
      releaseAll(false);
      end.inquire(
          last, new LinkFrame.Inquiry(client.sessionKey(), last.attempts.forInquiry()), waitNanos);
    } else {
      fail(FinalError.unknown("the primary"));
    }
  }

  /** Prepares the session's end, and returns the request that gets its error, or null. */
  private Request lastRequest() {
    if (status != null && status.clientReplays()) {
      boolean replayIsSafe =
          !transaction.exists() && (request == null || !request.intent(store).batchable());
      end.guard(new ReplayGuard(status.autocommit(), replayIsSafe), status.waitTimeoutSeconds());
    }
    return request;
  }

  private void fail(FinalError error) {
    Request last = lastRequest();
    releaseAll(false);
    end.fail(last, error);
  }

  private void close(boolean orderly) {
    if (!closed) {
      releaseAll(orderly);
      io.closeClient();
    }
  }

  /** An orderly end lets the primary discard the session's receipt. */
  private void releaseAll(boolean orderly) {
    closed = true;
    output.abandonReply();
    cancelOffloaded();
    legs.all().forEach(leg -> legs.close(leg, orderly || !leg.home()));
    if (request != null) {
      request.packet.payload().release();
      request = null;
    }
    queue.forEach(end::received);
    queue.clear();
  }
}
