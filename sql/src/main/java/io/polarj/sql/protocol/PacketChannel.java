package io.polarj.sql.protocol;

import io.polarj.sql.session.ClientTls;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Blocking packet I/O with a client, directly or through the proxy. Owned by one thread. */
interface PacketChannel {
  int HEADER_BYTES = 4;

  /** The client has gone, or was sent away. */
  final class Closed extends IOException {
    private static final long serialVersionUID = 1L;

    Closed(String reason, Throwable cause) {
      super(reason, cause);
    }
  }

  PacketWriter writer();

  /** Once the client is known: how long packets may be, and how long it may take none. */
  void trust(int packetLimitBytes, LongSupplier netWriteTimeoutSeconds);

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

  /** The TLS session that ends at this node, once a packet has arrived through it. */
  default ClientTls tls() {
    return ClientTls.NONE;
  }

  /** Sends what is gathered. */
  void flush();

  /** Ends the client's connection. Thread-safe; the owner notices at its next read. */
  void close();

  /** The owner's last call: sends what is left and closes. */
  void shutDown();
}
