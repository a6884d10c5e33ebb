package io.polarj.sql.protocol.packet;

import io.polarj.sql.session.ClientTls;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Blocking packet I/O with a client, directly or through the proxy. Owned by one thread. */
public interface PacketChannel {
  int HEADER_BYTES = 4;

  /** The client has disconnected, or the server has closed the connection. */
  sealed class Closed extends IOException {
    private static final long serialVersionUID = 1L;

    public Closed(String reason, Throwable cause) {
      super(reason, cause);
    }
  }

  /** The peer has sent nothing in time. It can still be told so. */
  final class Idle extends Closed {
    private static final long serialVersionUID = 1L;

    Idle() {
      super("timed out waiting for the client", null);
    }
  }

  PacketWriter writer();

  /** Sets the packet size limit and the write timeout after authentication. */
  void applySessionLimits(int packetLimitBytes, LongSupplier netWriteTimeoutSeconds);

  /** The next packet of the login, which must arrive completely within the timeout. */
  default PacketFramer.Packet read(long timeoutSeconds) throws Closed {
    return read(timeoutSeconds, 0);
  }

  /**
   * The next packet; the caller releases its payload. If {@code stallSeconds} is positive, each
   * piece of the packet restarts the timeout with that value.
   */
  PacketFramer.Packet read(long idleSeconds, long stallSeconds) throws Closed;

  boolean offersTls();

  /** Switches to TLS after an SSLRequest. The ClientHello may already be buffered. */
  void startTls() throws Closed;

  default boolean offersCompression() {
    return false;
  }

  /** Compresses what follows the next flush, which must send the last packet of the login. */
  default void startCompression(Compression compression) {
    throw new UnsupportedOperationException("this channel offers no compression");
  }

  /** The client's TLS session, once a packet has arrived through it. */
  default ClientTls tls() {
    return ClientTls.NONE;
  }

  /** Sends the buffered output. */
  void flush();

  /**
   * Sends the buffered output, and waits for at most that long, during a reply that has no end.
   * Throws if the client has disconnected.
   */
  void pause(long nanos) throws Closed;

  /** Whether the client has disconnected and left nothing to read. Does not block. */
  boolean abandoned();

  /** Ends the client's connection. Thread-safe; the owner notices at its next read. */
  void close();

  /** Sends the remaining output and closes the channel. Must be the owner's last call. */
  void shutDown();
}
