package io.polarj.sql.protocol;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.monitor.StatusCounter;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.variable.Variables;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client's connection from its first byte to its last; the body of its thread. */
final class Connection implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

  /** Of packets from a client that has not logged in yet. */
  private static final int HANDSHAKE_LIMIT_BYTES = 128 * 1024;

  private final Channel accepted;
  private final IoHandlerFactory ioHandlers;
  private final ServerContext server;
  private final boolean readOnly;
  private final Session session;
  private volatile boolean draining;
  private volatile boolean closed;
  private volatile boolean shipsRedo;
  private volatile PacketChannel channel;

  /** Counts the connection if it ends now. Null after an orderly end. */
  private StatusCounter abort = StatusCounter.ABORTED_CONNECTS;

  Connection(
      Channel accepted, IoHandlerFactory ioHandlers, ServerContext server, boolean readOnly) {
    this.accepted = accepted;
    this.ioHandlers = ioHandlers;
    this.server = server;
    this.readOnly = readOnly;
    this.session =
        new Session(server.services().sessions().newConnectionId(), server.services(), readOnly);
  }

  @Override
  public void run() {
    SessionRegistry sessions = server.services().sessions();

    PacketChannel packets =
        new PacketChannel(accepted, ioHandlers, HANDSHAKE_LIMIT_BYTES, session.statistics());
    channel = packets;
    sessions.add(session, packets::close);
    try {
      if (draining) {
        drain();
      }
      if (!closed) {
        serve(packets);
      }
    } catch (PacketChannel.Closed e) {
      if (e.getCause() != null) {
        LOG.info("connection {} broke: {}", session.connectionId(), e.getMessage());
      }
    } catch (UncheckedIOException e) {
      LOG.info("connection {} broke: {}", session.connectionId(), e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("connection {} ends on an error", session.connectionId(), e);
    } finally {
      if (abort != null) {
        session.count(abort);
      }
      sessions.remove(session);
      try {
        session.close();
      } catch (RuntimeException e) {
        if (closed && e instanceof EngineException.StorageFailure) {
          LOG.info(
              "connection {}: recovery will roll back its transaction", session.connectionId());
        } else {
          LOG.error("connection {}: rollback at its end failed", session.connectionId(), e);
        }
      }
      packets.shutDown();
    }
  }

  private void serve(PacketChannel packets) throws PacketChannel.Closed {
    long excess = server.services().sessions().size() - session.variable(Variables.MAX_CONNECTIONS);
    if (excess > 0) {
      abort = StatusCounter.CONNECTION_ERRORS_MAX_CONNECTIONS;
    }
    SqlException refusal = refusal(excess);
    if (refusal != null) {
      Handshake.refuse(packets, refusal);
      return;
    }
    Handshake handshake = new Handshake(packets, server, session, clientAddress());
    CommandPhase commands;
    try {
      Handshake.Result client = handshake.run();
      Optional<StandbyChannel> standby = StandbyChannel.of(client.schema());
      if (excess > 0 && standby.isEmpty()) {
        throw SqlError.CON_COUNT.with();
      }
      shipsRedo = standby.equals(Optional.of(StandbyChannel.REDO));
      packets.trust(
          Math.toIntExact(session.variable(Variables.MAX_ALLOWED_PACKET)),
          () -> session.variable(Variables.NET_WRITE_TIMEOUT));
      commands = new CommandPhase(packets, server, session, handshake, client.capabilities());
      commands.welcome(standby.isPresent() ? "" : client.schema());
    } catch (SqlException e) {
      new ReplyWriter(packets.writer(), Capabilities.OFFERED)
          .error(session, e.code(), e.sqlState(), e.getMessage());
      return;
    }
    abort = StatusCounter.ABORTED_CLIENTS;
    commands.run();
    abort = null;
  }

  /**
   * Why this connection can't be served, or null. SQLSTATE 08004 makes drivers go to their next
   * host.
   */
  private SqlException refusal(long excessConnections) {
    boolean reserve = server.engine().server().standbyEndpoint().hasStandbys();
    if (excessConnections > (reserve ? StandbyChannel.RESERVED_CONNECTIONS : 0)) {
      return SqlError.CON_COUNT.with();
    }
    if (!readOnly && server.services().engine().readOnly()) {
      return new SqlException(
          SqlError.OPTION_PREVENTS_STATEMENT,
          "08004",
          "This node is not the primary; writes go to " + server.engine().server().primaryAddress(),
          null);
    }
    return null;
  }

  private InetAddress clientAddress() {
    InetAddress relayed = accepted.attr(MySqlServer.RELAYED_CLIENT).get();
    return relayed != null ? relayed : ((InetSocketAddress) accepted.remoteAddress()).getAddress();
  }

  /** See {@link StandbyChannel#REDO}. Thread-safe. */
  boolean shipsRedo() {
    return shipsRedo;
  }

  /** Ends the connection as soon as it is outside a transaction. Thread-safe. */
  void drain() {
    draining = true;
    PacketChannel packets = channel;
    if (packets != null) {
      packets.closeWhen(() -> !session.transactions().open());
    }
  }

  /** Interrupts the running statement and ends the connection. Thread-safe. */
  void close() {
    closed = true;
    try {
      server.services().sessions().kill(session.connectionId(), true);
    } catch (SqlException e) {
      LOG.debug("connection {} has not started or has already ended", session.connectionId());
    }
  }
}
