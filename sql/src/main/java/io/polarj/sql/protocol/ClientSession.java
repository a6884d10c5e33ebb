package io.polarj.sql.protocol;

import io.polarj.engine.error.EngineException;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.reply.ReplyWriter;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admission, login and cleanup of a session, for direct and proxied clients alike. */
public final class ClientSession {
  private static final Logger LOG = LoggerFactory.getLogger(ClientSession.class);

  /** A part of the life of a registered session. Returns whether the session continues. */
  public interface Step {
    boolean run() throws PacketChannel.Closed;
  }

  private final ServerContext server;
  private final Session session;
  private final boolean readOnly;
  private volatile boolean closed;
  private volatile boolean shipsRedo;
  private CommandPhase commands;

  /** Counts the connection if it ends now. Null after an orderly end. */
  private StatusCounter abort = StatusCounter.ABORTED_CONNECTS;

  public ClientSession(ServerContext server, long connectionId, boolean readOnly) {
    this.server = server;
    this.readOnly = readOnly;
    this.session = new Session(connectionId, server.services(), readOnly);
    session.security().tlsOffered(server.tls() != null);
    session.security().configuredCredentials(server.accounts()::configuredCredentials);
  }

  public Session session() {
    return session;
  }

  /** Runs a step of a registered session. Returns false if it has then closed the session. */
  public boolean step(Step step) {
    boolean continues = false;
    try {
      continues = !closed && step.run();
    } catch (PacketChannel.Closed e) {
      if (e.getCause() != null) {
        LOG.info("connection {} broke: {}", session.connectionId(), e.getMessage());
      }
    } catch (UncheckedIOException e) {
      LOG.info("connection {} broke: {}", session.connectionId(), e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("closing connection {} after an error", session.connectionId(), e);
    } finally {
      if (!continues) {
        cleanUp();
      }
    }
    return continues;
  }

  private void cleanUp() {
    if (abort != null) {
      session.statistics().increment(abort);
    }
    if (session.transactions().open() && session.process().seconds() >= idleTimeoutSeconds(true)) {
      LOG.info(
          "connection {}: rolling back a transaction that was idle for {} s",
          session.connectionId(),
          session.process().seconds());
    }
    try (CommandPhase _ = commands) {
      session.close();
    } catch (RuntimeException e) {
      if (closed && e instanceof EngineException.StorageFailure) {
        LOG.info("connection {}: recovery will roll back its transaction", session.connectionId());
      } else {
        LOG.error("connection {}: rollback on disconnect failed", session.connectionId(), e);
      }
    } finally {
      session.audit().disconnected(closed);
      server.services().sessions().remove(session);
    }
  }

  /** Returns null if the client was refused, which it has then been told. */
  public CommandPhase logIn(PacketChannel packets, Handshake handshake)
      throws PacketChannel.Closed {
    SqlException refusal = refusal();
    if (refusal != null) {
      Handshake.refuse(packets, refusal);
      return null;
    }
    SessionRegistry sessions = server.services().sessions();
    sessions
        .slots()
        .beginLogin(session, handshake.clientAddress(), session.variable(Variables.MAX_CONNECTIONS))
        .ifPresent(sessions::disconnect);
    try {
      Handshake.Result client = handshake.run();
      Optional<StandbyChannel> standby = StandbyChannel.of(client.schema());
      takeSlot(
          standby.isPresent()
              && !session.security().isConfined()
              && server.engine().server().standbyEndpoint().hasStandbys());
      shipsRedo = standby.equals(Optional.of(StandbyChannel.REDO));
      beginCommands(packets, handshake, client.capabilities());
      if (client.compression() != null) {
        packets.startCompression(client.compression());
        session
            .statistics()
            .compression(client.compression().algorithm().sqlName(), client.compression().level());
      }
      commands.completeLogin(standby.isPresent() ? "" : client.schema());
    } catch (SqlException e) {
      session.audit().loginEnded(e);
      new ReplyWriter(packets.writer(), Capabilities.OFFERED)
          .error(session, e.code(), e.sqlState(), e.getMessage());
      return null;
    }
    abort = StatusCounter.ABORTED_CLIENTS;
    return commands;
  }

  private void takeSlot(boolean standby) {
    boolean administrator = session.security().isConnectionAdministrator();
    long limit = session.variable(Variables.MAX_CONNECTIONS);
    if (!server.services().sessions().slots().admit(session, administrator, standby, limit)) {
      abort = StatusCounter.CONNECTION_ERRORS_MAX_CONNECTIONS;
      throw SqlError.CON_COUNT.with();
    }
  }

  /** Continues a session that has logged in on another node. */
  public CommandPhase resume(PacketChannel packets, Handshake handshake, int capabilities) {
    server.services().sessions().slots().resume(session);
    session.audit().resumed();
    session.security().authenticated();
    session.security().configuredUsers(server.accounts().configuredUsers());
    beginCommands(packets, handshake, capabilities);
    abort = StatusCounter.ABORTED_CLIENTS;
    return commands;
  }

  private void beginCommands(PacketChannel packets, Handshake handshake, int capabilities) {
    packets.applySessionLimits(
        Math.toIntExact(session.variable(Variables.MAX_ALLOWED_PACKET)),
        () -> session.variable(Variables.NET_WRITE_TIMEOUT));
    session.statement().watchClient(packets::abandoned);
    commands = new CommandPhase(packets, server, this, handshake, capabilities);
  }

  /**
   * Returns the reason to reject this connection, or null. SQLSTATE 08004 makes drivers try their
   * next host.
   */
  private SqlException refusal() {
    if (!readOnly && server.services().engine().readOnly()) {
      return new SqlException(
          SqlError.OPTION_PREVENTS_STATEMENT,
          "08004",
          "This node is not the primary; writes go to " + server.engine().server().primaryAddress(),
          null);
    }
    return null;
  }

  /** How long the client may wait before its next command. */
  public long idleTimeoutSeconds(boolean inTransaction) {
    long timeout = session.variable(Variables.WAIT_TIMEOUT);
    long ofTransaction = inTransaction ? session.variable(Variables.IDLE_TRANSACTION_TIMEOUT) : 0;
    return ofTransaction == 0 ? timeout : Math.min(timeout, ofTransaction);
  }

  public void endsInOrder() {
    abort = null;
  }

  /** Thread-safe. */
  public boolean shipsRedo() {
    return shipsRedo;
  }

  /** Whether the server, rather than a client, has ended the session. Thread-safe. */
  public boolean closed() {
    return closed;
  }

  /** Interrupts the running statement and ends the connection. Thread-safe. */
  public void close() {
    closed = true;
    server.services().sessions().disconnectIfRegistered(session);
  }
}
