package io.polarj.verify.sim.cluster;

import io.polarj.platform.net.Address;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.SimSocket;
import io.polarj.verify.sim.os.Tcp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The socket of a JDBC driver. It has the options that {@code SqlPort} asks for, and no others. */
@NullMarked
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // One thread uses it.
final class ClientSocket extends Socket {
  private static final Tcp.Options OPTIONS =
      new Tcp.Options(Duration.ofSeconds(4), Duration.ofMillis(200), Duration.ofSeconds(7), true);

  private final Tcp tcp;
  private final SimProcess process;
  private final UnaryOperator<String> resolver;
  private final Inbox inbox = new Inbox();
  private ByteArrayInputStream unread = new ByteArrayInputStream(new byte[0]);
  private @Nullable SimSocket socket;
  private int timeoutMillis;

  ClientSocket(Tcp tcp, SimProcess process, UnaryOperator<String> resolver) throws SocketException {
    super((SocketImpl) null);
    this.tcp = tcp;
    this.resolver = resolver;
    this.process = process;
  }

  @Override
  public void connect(SocketAddress endpoint, int timeout) {
    InetSocketAddress peer = (InetSocketAddress) endpoint;
    socket =
        tcp.connect(
            process,
            new Address(resolver.apply(peer.getHostString()), peer.getPort()),
            OPTIONS,
            inbox);
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        return fill().read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        return fill().read(bytes, offset, length);
      }
    };
  }

  private InputStream fill() throws SocketTimeoutException {
    if (unread.available() == 0) {
      long nanos =
          timeoutMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      byte[] bytes = inbox.take(nanos, () -> false);
      if (bytes != null) {
        unread = new ByteArrayInputStream(bytes);
      } else if (!inbox.isClosed()) {
        throw new SocketTimeoutException();
      }
    }
    return unread;
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        Objects.requireNonNull(socket).send(Arrays.copyOfRange(bytes, offset, offset + length));
      }
    };
  }

  @Override
  public void setSoTimeout(int millis) {
    timeoutMillis = millis;
  }

  @Override
  public int getSoTimeout() {
    return timeoutMillis;
  }

  @Override
  public void setTcpNoDelay(boolean on) {}

  @Override
  public void setKeepAlive(boolean on) {}

  @Override
  public <T> Socket setOption(SocketOption<T> name, T value) {
    return this;
  }

  @Override
  public void shutdownOutput() {
    close();
  }

  @Override
  public void close() {
    if (socket != null) {
      socket.close();
    }
    inbox.closed();
  }
}
