package io.polarj.sql.protocol.proxied;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.ClientSession;
import io.polarj.sql.protocol.CommandPhase;
import io.polarj.sql.protocol.Handshake;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.OpenWork;
import io.polarj.sql.protocol.ServedConnection;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.protocol.link.Greeting;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Purpose;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.protocol.reply.ReplayGuard;
import io.polarj.sql.session.CommandEffects;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.Redirect;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionPlacement;
import io.polarj.sql.session.SessionPlacement.Mode;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.move.DrainPhase;
import io.polarj.sql.session.move.Mobility;
import io.polarj.sql.session.move.MoveState;
import io.polarj.sql.session.move.SessionMove;
import io.polarj.sql.session.transfer.SessionState;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's instance of a proxied session. It runs the commands that the proxy sends, and reports
 * after each how the session's state has changed. One thread at a time runs its steps.
 */
final class LinkConnection implements ServedConnection {
  private static final Logger LOG = LoggerFactory.getLogger(LinkConnection.class);

  /** The proxy enforces wait_timeout. This margin makes the node only its backstop. */
  private static final long IDLE_MARGIN_SECONDS = 60;

  private static final long LEAVE_TIMEOUT_SECONDS = 10;

  private final LinkEnd io;
  private final ServerContext server;
  private final LinkFrame.Open open;
  private final ClientSession client;
  private final Session session;
  private final OpenWork work = new OpenWork();
  private final SessionPlacement placement;
  private final SessionMove move;
  private final SessionState state;
  private final LinkPackets packets;
  private CommandPhase commands;
  private boolean reportsInTransaction;
  private boolean standbyTickets;
  private boolean clientReplays;

  private volatile boolean executing;

  /** Whether the engine may have a receipt of this session. */
  private boolean hasReceipt = true;

  /** Stands in for the replica's read-only transaction while a command runs aside. */
  private Transaction aside;

  /** That of the current statement; null if its command has no ticket. */
  private CommandAttempt attempt;

  /** Where the reply to the current statement starts. */
  private PacketWriter.Mark mark;

  /** A read-only transaction can export a file, and has no other effect. */
  private final CommandEffects replicaEffects =
      new CommandEffects() {
        @Override
        public void beforeExport(FileExport file) {
          packets.confirmOrRedirect(new LinkFrame.Export(file));
        }
      };

  LinkConnection(LinkEnd io, ServerContext server, LinkFrame.Open open) {
    this.io = io;
    this.server = server;
    this.open = open;
    client = new ClientSession(server, open.connectionId(), server.services().engine().readOnly());
    session = client.session();
    placement = session.placement();
    move = placement.move();
    placement.mode(open.purpose() == Purpose.OFFLOAD ? Mode.OFFLOADED : Mode.HOME);
    state = new SessionState(session);
    packets = new LinkPackets(io, open, session);
  }

  /** Opens the session. Like {@link #step}, it returns false if the session has ended. */
  boolean begin(MySqlServer owner) {
    SessionRegistry sessions = server.services().sessions();
    if (sessions.tryAdd(session, this::disconnect, this::interrupted)) {
      return client.step(this::admit);
    }
    if (open.purpose() != Purpose.LOGIN && !owner.closeOtherLinks(this)) {
      sessions.disconnect(session); // The proxy has abandoned that link, and will try again.
    }
    return false;
  }

  boolean step() {
    return client.step(this::serveFrame);
  }

  boolean dismissed() {
    return move.dismissed();
  }

  boolean holdsState() {
    return move.state().mobility() != Mobility.FREE || state.withholds();
  }

  void shutDown() {
    packets.shutDown();
  }

  /** KILL ends the client's connection. A stopping node ends only the link. */
  private void disconnect() {
    if (client.closed()) {
      io.close();
    } else {
      packets.close();
    }
  }

  private void interrupted() {
    if (!executing && !placement.offloaded()) {
      io.signal(Signal.INTERRUPTED);
    }
  }

  private boolean admit() throws PacketChannel.Closed {
    boolean admitted = open.purpose() == Purpose.LOGIN ? logIn() : resume();
    if (!admitted) {
      packets.send(Signal.CLOSE);
    }
    return admitted;
  }

  long timeoutSeconds() {
    return session.variable(Variables.WAIT_TIMEOUT) + IDLE_MARGIN_SECONDS;
  }

  private boolean serveFrame() throws PacketChannel.Closed {
    switch (io.read(timeoutSeconds(), move::dismissed)) {
      case null -> {
        leave();
        return false;
      }
      case LinkFrame.Command command -> {
        if (!move.beginCommand(session.statement()::connectionKilled)) {
          LinkServer.release(command);
          if (!commands.ended()) {
            leave(); // The proxy sends the command to the next node.
          }
          return false;
        }
        work.open(true);
        execute(command);
        awaitsCommand();
        if (commands.dumpRequested()) {
          commands.dump(move::draining);
          packets.send(Signal.CLOSE);
        }
      }
      case LinkFrame.Activity(String node, String sql, long elapsedMillis) ->
          session.statement().runsElsewhere(node, sql, elapsedMillis);
      case Signal.WANT_POSITION -> packets.send(receiptPosition());
      case Signal.HAS_REPLY -> releaseReceipt();
      case Signal.CLOSE -> {
        releaseReceipt();
        client.endsInOrder();
        return false;
      }
      case LinkFrame other -> throw new IllegalStateException("the proxy sent " + other);
    }
    if (commands.ended()) {
      client.endsInOrder();
    }
    return !commands.ended();
  }

  /** Between statements: the one answer to whether the session can leave this node. */
  private Mobility mobility() {
    Mobility ofTransaction = placement.mobility(suspensions());
    boolean proxyIsCurrent =
        ofTransaction == Mobility.FREE || placement.offloaded() || reportsInTransaction;
    return proxyIsCurrent ? ofTransaction.and(state.mobility()) : Mobility.PINNED;
  }

  private void awaitsCommand() {
    Mobility mobility = mobility();
    move.idle(mobility);
    work.open(!mobility.lossless());
  }

  /** The proxy's copy of the state must suffice to undo the statement. */
  private void statementBegins() {
    move.beginStatement(aside == null && !state.withholds() ? mobility() : Mobility.PINNED);
  }

  private Optional<Suspensions> suspensions() {
    return receipts().flatMap(_ -> server.services().engine().suspensions());
  }

  private TransactionTransfer transfer() {
    return new TransactionTransfer(session, suspensions(), open.sessionKey());
  }

  private Handshake handshake() {
    Handshake handshake = new Handshake(packets, server, session, open.client());
    Greeting.sentBefore(open).ifPresent(handshake::greetedByProxy);
    return handshake;
  }

  private boolean logIn() throws PacketChannel.Closed {
    commands = client.logIn(packets, handshake());
    if (commands == null) {
      return false;
    }
    commands.relay(state, this::betweenStatements);
    clientReplays = ReplayGuard.appliesTo(session);
    placement.observe();
    state.checkpoint(false);
    report(Outcome.DONE);
    awaitsCommand();
    return true;
  }

  private boolean resume() throws PacketChannel.Closed {
    commands = client.resume(packets, handshake(), CommandPhase.capabilities(open.state()));
    commands.relay(state, this::betweenStatements);
    try {
      state.apply(open.state());
    } catch (SqlException | EngineException e) {
      if (placement.offloaded()) {
        throw new PacketChannel.Closed("cannot restore the session: " + e.getMessage(), e);
      }
      LOG.warn("connection {} cannot move here: {}", session.connectionId(), e.getMessage());
      return false;
    }
    clientReplays = ReplayGuard.appliesTo(session);
    transfer().resume(open.suspension());
    reportsInTransaction = placement.holdsNode();
    report(Outcome.DONE);
    awaitsCommand();
    return true;
  }

  private void execute(LinkFrame.Command command) throws PacketChannel.Closed {
    Outcome outcome = Outcome.DONE;
    byte[] rest = null;
    attempt = null;
    executing = true;
    try {
      prepareFor(command);
      if (command.ticket().present()) {
        beginAttempt(command.ticket());
      } else if (placement.offloaded() && open.sessionKey() != 0) {
        placement.effects(replicaEffects);
      }
      statementBegins();
      session.consistency().latestCommit(command.latestCommit().inLog());
      commands.answer(packets.unwrap(command).retained());
    } catch (Redirect redirect) {
      outcome = abandon(redirect);
      rest = outcome == Outcome.DONE ? null : commands.unfinished();
    } finally {
      executing = false;
      if (attempt != null) {
        attempt.end();
      }
      placement.effects(CommandEffects.UNOBSERVED);
      session.consistency().latestCommit(LogPosition.NONE);
      command.payload().release();
    }
    placement.restrict(false);
    if (attempt != null) {
      endAttempt();
    }
    if (client.closed()
        && (placement.offloaded() || command.restricted())
        && packets.writer().rewind(mark)) {
      throw new PacketChannel.Closed("the node stops", null); // The proxy repeats the read.
    }
    if (commands.dumpRequested()) {
      return;
    } // The reply has no end to report.
    if (commands.ended() && !client.closed()) {
      packets.send(Signal.CLOSE);
      return;
    }
    boolean ranAside = aside != null;
    boolean endedTransaction = ranAside && !endAside();
    checkpoint(outcome == Outcome.DONE || rest != null, ranAside);
    int restSequence = mark.sequence() - 1;
    packets.send(
        new Report(
            outcome,
            status(ranAside && !endedTransaction),
            state.takeChanges(),
            endedTransaction,
            rest,
            restSequence));
  }

  private void checkpoint(boolean anyStatementRan, boolean ranAside) {
    if (!placement.holdsNode()) {
      if (anyStatementRan) {
        observe();
      }
      state.checkpoint(placement.offloaded() || ranAside);
    } else if (placement.offloaded()) {
      state.checkpoint(false); // The next command may run aside.
    } else if (receipts().isPresent() || takesTicketsAsStandby()) {
      reportsInTransaction = true;
      state.checkpointCommitted();
    }
  }

  private void beginAttempt(LinkFrame.Ticket ticket) throws PacketChannel.Closed {
    attempt = new CommandAttempt(session, state, packets, open.sessionKey(), ticket);
    try {
      if (ticket.retry()) {
        server.engine().server().requireCurrent();
      } else if (hasReceipt) {
        releaseReceipt();
      }
      if (!attempt.begin()) {
        throw cannotAnswer();
      }
    } catch (EngineException e) {
      throw new PacketChannel.Closed("cannot resolve a command: " + e.getMessage(), e);
    }
    placement.effects(attempt);
  }

  private void endAttempt() throws PacketChannel.Closed {
    hasReceipt |= attempt.committed();
    if (attempt.needsRetry() || client.closed()) {
      if (!packets.writer().rewind(mark)) {
        packets.writer().inResult(true); // The proxy discards what follows the last complete row.
      }
      client.close(); // Without the end of a reply, the proxy retries.
      throw new PacketChannel.Closed("the node cannot finish the command", null);
    }
    if (attempt.contradictsReceipt()) {
      throw cannotAnswer();
    }
  }

  private PacketChannel.Closed cannotAnswer() {
    io.write(attempt.knownOutcome());
    io.flush();
    return new PacketChannel.Closed("the reply to a command is lost", null);
  }

  private Optional<Receipts> receipts() {
    return open.sessionKey() == 0 || placement.offloaded()
        ? Optional.empty()
        : server.services().engine().receipts();
  }

  private LinkFrame.Position receiptPosition() {
    return receipts()
        .map(it -> LinkFrame.Position.of(it.position()))
        .orElseGet(() ->
            takesTicketsAsStandby() ? LinkFrame.Position.NO_COMMITS : LinkFrame.Position.NONE);
  }

  /** The level is in a page, which a standby cannot read while its replica restarts. */
  private boolean takesTicketsAsStandby() {
    Engine engine = server.services().engine();
    if (!standbyTickets && open.sessionKey() != 0 && !placement.offloaded() && engine.readOnly()) {
      try {
        standbyTickets = engine.formatLevel().atLeast(FormatLevel.V0_6);
      } catch (EngineException e) {
        LOG.debug("connection {} takes no tickets yet", session.connectionId(), e);
      }
    }
    return standbyTickets;
  }

  /** The proxy has moved on, so it has the previous command's reply. */
  private void releaseReceipt() {
    receipts().ifPresent(it -> it.release(open.sessionKey()));
    hasReceipt = false;
  }

  /** A replica that has lost its lease since the read must still deliver the result. */
  private void observe() {
    try {
      placement.observe();
    } catch (EngineException e) {
      LOG.debug("connection {} keeps its earlier log position", session.connectionId(), e);
    }
  }

  private void prepareFor(LinkFrame.Command command) throws PacketChannel.Closed {
    packets.writer().sequence(command.sequence() + 1);
    try {
      state.apply(command.changes());
    } catch (SqlException e) {
      // After a replica's refusal, the proxy continues on the primary.
      if (!placement.offloaded()) {
        commands.fail(e);
        packets.send(Signal.CLOSE);
      }
      throw new PacketChannel.Closed("cannot restore the session: " + e.getMessage(), e);
    }
    mark = packets.writer().mark();
    placement.declineReports(command.declineReport());
    placement.restrict(command.restricted());
    if (command.aside()) {
      session.transactions().start(true, false);
      aside = session.transactions().require();
    } else if (placement.offloaded() && !placement.holdsNode()) {
      placement.awaitObserved();
    }
  }

  /** Makes the results so far final, so that only the remaining statements can be redirected. */
  private void betweenStatements(int headerBytes, int restBytes) {
    placement.declineReports(false); // Only the first statement is known to be a query.
    if (aside != null || placement.restricted()) {
      mark = packets.writer().mark();
      state.checkpoint(false);
      throw new Redirect(Redirect.Reason.REROUTE);
    }
    checkpoint(true, false);
    if (attempt != null || (placement.offloaded() && open.sessionKey() != 0)) {
      int sequence = packets.writer().mark().sequence() - 1;
      Report report =
          new Report(Outcome.DONE, status(false), state.takeChanges(), false, null, sequence);
      packets.send(new LinkFrame.Progress(report, headerBytes, restBytes));
    }
    packets.writer().inResult(false);
    packets.writer().send();
    mark = packets.writer().mark();
    if (attempt != null) {
      hasReceipt |= attempt.committed();
      attempt = attempt.next();
      placement.effects(attempt);
    }
    statementBegins();
  }

  private Outcome abandon(Redirect redirect) {
    if (redirect.reason() != Redirect.Reason.REROUTE) {
      placement.abandonStatement();
    }
    if (!packets.writer().rewind(mark)) {
      session.warnings().add(Warnings.Entry.of(redirect.error()));
      session.audit().redirectEnded(redirect.error());
      commands.fail(redirect.error());
      return Outcome.DONE;
    }
    session.audit().redirectEnded(null);
    state.revert();
    return switch (redirect.reason()) {
      case NEEDS_PRIMARY -> Outcome.NEEDS_PRIMARY;
      case UNAVAILABLE -> Outcome.UNAVAILABLE;
      case REROUTE -> Outcome.REROUTE;
      case REPORT -> Outcome.REPORT;
    };
  }

  /** Returns false if the command has already ended the stand-in transaction. */
  private boolean endAside() {
    boolean open = aside.active();
    aside = null;
    if (open) {
      session.transactions().complete(false, false);
    }
    return open;
  }

  private void report(Outcome outcome) {
    packets.send(new Report(outcome, status(false), state.takeChanges()));
  }

  private LinkFrame.Status status(boolean transactionOnReplica) {
    return new LinkFrame.Status(
        placement.holdsNode(),
        state.withholds(),
        session.variable(Variables.AUTOCOMMIT),
        placement.nextTransactionOffloadable(),
        Math.toIntExact(
            client.idleTimeoutSeconds(transactionOnReplica || session.transactions().open())),
        Math.toIntExact(session.variable(Variables.MAX_ALLOWED_PACKET)),
        session.consistency().mayBeStrict(),
        true,
        true,
        mobility() != Mobility.PINNED
            && !state.withholdsEssentials()
            && !session.transactions().changedTemporaryRows(),
        receiptPosition(),
        clientReplays,
        hasReceipt && receipts().isPresent());
  }

  /** Hands the session to the proxy. Closing first could discard the report in transit. */
  private void leave() throws PacketChannel.Closed {
    if (placement.holdsNode()) {
      io.write(new LinkFrame.Suspended(transfer().suspend()));
      state.checkpoint(true);
    }
    state.stopWithholding();
    if (!placement.offloaded()) {
      server.services().sessions().userLocks().move(session.connectionId());
    }
    report(Outcome.LEAVING);
    session.audit().disconnected(true);
    client.endsInOrder();
    LinkFrame frame;
    do {
      frame = io.read(LEAVE_TIMEOUT_SECONDS, () -> false);
      LinkServer.release(frame);
    } while (frame != Signal.CLOSE);
  }

  @Override
  public long sessionKey() {
    return placement.offloaded() ? 0 : open.sessionKey();
  }

  @Override
  public OpenWork work() {
    return work;
  }

  @Override
  public boolean proxied() {
    return true;
  }

  @Override
  public boolean shipsRedo() {
    return client.shipsRedo();
  }

  @Override
  public void drain(DrainPhase phase) {
    move.enter(phase);
    io.wakeUp();
  }

  @Override
  public MoveState moveState() {
    return move.state();
  }

  @Override
  public void close() {
    client.close();
  }
}
