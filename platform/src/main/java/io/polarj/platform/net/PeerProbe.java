package io.polarj.platform.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.tls.MutualTls;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/** Exchanges hellos with a role that listens on a {@link TcpNetwork}, and sends no message. */
public record PeerProbe(long clusterId, Optional<MutualTls> tls) {
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  /** Includes a TLS handshake in a cold JVM. */
  private static final int READ_TIMEOUT_MILLIS = 10_000;

  /** The highest format level that the role reads. Blocks, and throws if the role is down. */
  public FormatLevel maxFormatLevel(Address address) throws IOException {
    try (Socket socket =
        tls.isPresent() ? tls.get().context().getSocketFactory().createSocket() : new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      socket.getOutputStream().write(hello());
      byte[] answer = new byte[Frames.HELLO_BYTES];
      new DataInputStream(socket.getInputStream()).readFully(answer);
      return Frames.readHello(Unpooled.wrappedBuffer(answer), clusterId);
    } catch (MalformedMessageException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private byte[] hello() {
    ByteBuf hello = Frames.hello(UnpooledByteBufAllocator.DEFAULT, clusterId);
    try {
      return ByteBufUtil.getBytes(hello);
    } finally {
      hello.release();
    }
  }
}
