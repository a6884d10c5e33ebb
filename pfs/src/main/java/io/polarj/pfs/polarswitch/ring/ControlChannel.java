package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control socket between a client and the daemon. Each message has a little-endian int length
 * prefix. Any thread may send, but only one may receive.
 */
final class ControlChannel implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ControlChannel.class);
  private static final int MAX_BYTES = 4096;
  private static final int HANDSHAKE_TIMEOUT_SECONDS = 3;
  private final SocketChannel socket;

  ControlChannel(SocketChannel socket) {
    this.socket = socket;
  }

  /**
   * Connects and waits for a handshake with the daemon's loop, because the kernel also accepts
   * connections for a stopped process.
   */
  static ControlChannel connect(Path path) throws IOException {
    ControlChannel channel =
        new ControlChannel(SocketChannel.open(UnixDomainSocketAddress.of(path)));
    AtomicBoolean greeted = new AtomicBoolean();
    CompletableFuture.delayedExecutor(HANDSHAKE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .execute(() -> {
          if (!greeted.get()) {
            channel.hangUp();
          }
        });
    try {
      channel.send(new ControlMessage.Hello());
      ControlMessage answer = channel.receive();
      greeted.set(true);
      if (answer instanceof ControlMessage.Hello) {
        return channel;
      }
      throw new IOException(
          answer == null
              ? "the daemon closed the connection"
              : "unexpected handshake reply " + answer);
    } catch (IOException e) {
      try (channel) {
        throw e instanceof AsynchronousCloseException
            ? new IOException(
                "the daemon did not respond within " + HANDSHAKE_TIMEOUT_SECONDS + " s", e)
            : e;
      }
    }
  }

  /** Closes the socket, which unblocks pending calls. Thread-safe. */
  void hangUp() {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.warn("Could not close a PolarSwitch socket", e);
    }
  }

  synchronized void send(ControlMessage message) throws IOException {
    MessageWriter out = new MessageWriter(256);
    out.putInt(0);
    ControlMessage.encode(message, out);
    out.setInt(0, out.length() - Integer.BYTES);
    ByteBuffer bytes = ByteBuffer.wrap(out.toByteArray());
    while (bytes.hasRemaining()) {
      socket.write(bytes);
    }
  }

  /** Blocks for the next message. Returns null if the peer has disconnected. */
  ControlMessage receive() throws IOException {
    ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    if (!fill(length)) {
      return null;
    }
    int count = length.getInt(0);
    if (count < 1 || count > MAX_BYTES) {
      throw new IOException("invalid control message length of " + count + " bytes");
    }
    ByteBuffer body = ByteBuffer.allocate(count);
    if (!fill(body)) {
      return null;
    }
    try {
      return ControlMessage.decode(new MessageReader(body.array()));
    } catch (MalformedMessageException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean fill(ByteBuffer buffer) throws IOException {
    while (buffer.hasRemaining()) {
      if (socket.read(buffer) < 0) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
