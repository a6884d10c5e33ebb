package io.polarj.sql.protocol.proxied;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.loop.ConnectionThreads;
import io.polarj.sql.protocol.packet.PacketChannel;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's work for one link, in steps of one frame. It needs no thread between steps. One thread
 * at a time may use it, which must come from {@link ConnectionThreads}.
 */
public final class ServedLink {
  private static final Logger LOG = LoggerFactory.getLogger(ServedLink.class);
  private static final long OPEN_TIMEOUT_SECONDS = 10;

  private final LinkEnd io;
  private final Supplier<MySqlServer> primary;
  private final Supplier<MySqlServer> replica;
  private final Supplier<LogPosition> commitPosition;
  private LinkConnection connection;
  private Runnable unregister;
  private boolean answersPositions;

  ServedLink(
      LinkEnd io,
      Supplier<MySqlServer> primary,
      Supplier<MySqlServer> replica,
      Supplier<LogPosition> commitPosition) {
    this.commitPosition = commitPosition;
    this.io = io;
    this.primary = primary;
    this.replica = replica;
  }

  /** Whether a step is due without a frame, because the session must leave a draining node. */
  public boolean dismissed() {
    return connection != null && connection.dismissed();
  }

  /** Whether the session would lose something if it failed to leave a draining node in time. */
  boolean holdsState() {
    return connection != null && connection.holdsState();
  }

  /** How long the next step waits for its frame. */
  long timeoutSeconds() {
    return connection == null ? OPEN_TIMEOUT_SECONDS : connection.timeoutSeconds();
  }

  /** Waits for the next frame and handles it. Returns false once the link has ended. */
  public boolean step() {
    boolean continues = false;
    try {
      continues = connection == null ? begin() : connection.step();
    } catch (PacketChannel.Closed e) {
      // A proxy that stops waiting for a position resets the link.
      if (e.getCause() != null && !answersPositions) {
        LOG.warn("refused a proxy link: {}", e.getMessage());
      }
    } finally {
      if (!continues) {
        end();
      }
    }
    return continues;
  }

  private boolean begin() throws PacketChannel.Closed {
    switch (io.read(OPEN_TIMEOUT_SECONDS, () -> false)) {
      case LinkFrame.Open open -> {
        return open(open);
      }
      case LinkFrame.Signal.WANT_POSITION -> {
        answersPositions = true;
        io.write(
            LinkFrame.Position.of(primary.get() == null ? LogPosition.NONE : commitPosition.get()));
        io.flush();
        return true;
      }
      case LinkFrame.Inquiry inquiry -> answer(inquiry);
      case LinkFrame.Cancel cancel -> cancel(cancel.connectionId());
      case LinkFrame other -> {
        LinkServer.release(other);
        LOG.warn("a proxy link began with {}", other.getClass().getSimpleName());
      }
    }
    return false;
  }

  /** A refused link is just closed, and the proxy tries again or elsewhere. */
  private boolean open(LinkFrame.Open open) {
    MySqlServer server = (open.purpose() == LinkFrame.Purpose.OFFLOAD ? replica : primary).get();
    if (server == null || (open.purpose() == LinkFrame.Purpose.HOME && server.shedsWork())) {
      return false;
    }
    connection = new LinkConnection(io, server.context(), open);
    unregister = server.register(connection).orElse(null);
    return unregister != null && connection.begin(server);
  }

  private void answer(LinkFrame.Inquiry inquiry) {
    MySqlServer server = primary.get();
    if (server != null) {
      LostAttempts.answer(server, inquiry).ifPresent(io::write);
      io.flush();
    }
  }

  private void cancel(long connectionId) {
    MySqlServer server = replica.get();
    if (server != null) {
      server.context().services().sessions().cancelOffloaded(connectionId);
    }
  }

  private void end() {
    try {
      if (connection != null) {
        connection.shutDown();
      }
    } finally {
      if (unregister != null) {
        unregister.run();
      }
      io.shutDown();
    }
  }
}
