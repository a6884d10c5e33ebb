package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.move.DrainPhase;
import io.polarj.sql.session.move.MoveState;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Serves a direct client's connection, which has a thread while it is busy. */
final class Connection implements ServedConnection {
  private final Channel accepted;
  private final ServerContext server;
  private final ClientSession client;
  private final Session session;
  private final OpenWork work = new OpenWork();
  private volatile boolean draining;
  private volatile DirectPackets packets;
  private CommandPhase commands;
  private Runnable onEnd;

  Connection(Channel accepted, ServerContext server, boolean readOnly) {
    this.accepted = accepted;
    this.server = server;
    client = new ClientSession(server, server.services().sessions().newConnectionId(), readOnly);
    session = client.session();
  }

  /** Returns when the connection first becomes idle. Its last thread runs {@code whenEnded}. */
  void run(Runnable whenEnded) {
    onEnd = whenEnded;
    try {
      packets = new DirectPackets(accepted, server, session);
    } catch (RuntimeException e) {
      UnservedClients.refuse(accepted, e);
      session.close();
      onEnd.run();
      return;
    }
    server.services().sessions().add(session, packets::close);
    serve();
  }

  private void serve() {
    boolean idle = false;
    try {
      do {
        idle = commands != null && packets.releaseThreadIfIdle(idleTimeoutSeconds(), this::serve);
      } while (!idle && client.step(commands == null ? this::logIn : this::answerCommand));
    } finally {
      if (!idle) {
        end();
      }
    }
  }

  private void end() {
    try {
      packets.shutDown();
    } finally {
      onEnd.run();
    }
  }

  private boolean logIn() throws PacketChannel.Closed {
    if (draining) {
      drain(DrainPhase.DRAIN);
    }
    commands = client.logIn(packets, new Handshake(packets, server, session, clientAddress()));
    return commands != null && continues();
  }

  private boolean answerCommand() throws PacketChannel.Closed {
    Packet command = nextCommand();
    work.open(true);
    commands.answer(command);
    if (session.statement().disconnectsBeforeReply() && !client.closed()) {
      packets.close(); // The close that KILL has queued would come after the reply.
    }
    packets.flush();
    work.open(session.placement().holdsNode());
    if (commands.dumpRequested()) {
      commands.dump(() -> draining);
    }
    return continues();
  }

  private boolean continues() {
    if (commands.ended()) {
      client.endsInOrder();
      return false;
    }
    packets.prepareRead();
    return true;
  }

  private long idleTimeoutSeconds() {
    return client.idleTimeoutSeconds(session.transactions().open());
  }

  /** A driver reads the error of an idle timeout as the reply to its next command. */
  private Packet nextCommand() throws PacketChannel.Closed {
    try {
      return packets.read(idleTimeoutSeconds(), session.variable(Variables.NET_READ_TIMEOUT));
    } catch (PacketChannel.Idle e) {
      packets.writer().sequence(0);
      commands.fail(SqlError.CLIENT_INTERACTION_TIMEOUT.with());
      throw e;
    }
  }

  private InetAddress clientAddress() {
    InetAddress relayed = accepted.attr(MySqlServer.RELAYED_CLIENT).get();
    return relayed != null ? relayed : ((InetSocketAddress) accepted.remoteAddress()).getAddress();
  }

  @Override
  public OpenWork work() {
    return work;
  }

  @Override
  public boolean shipsRedo() {
    return client.shipsRedo();
  }

  @Override
  public MoveState moveState() {
    return session.placement().move().state();
  }

  /** A direct client cannot move, so all phases mean the same. */
  @Override
  public void drain(DrainPhase phase) {
    draining = true;
    if (packets != null) {
      packets.closeWhen(() -> !session.placement().holdsNode());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
