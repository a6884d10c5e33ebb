package io.polarj.server.migrate;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.slf4j.LoggerFactory;

/**
 * Stands between a replica and its source, on loopback, and lets a test see and change the packets
 * of the binlog. It hides the source's TLS to be able to.
 */
final class Relay implements AutoCloseable {
  private static final int SSL_CAPABILITY_HIGH_BYTE = 0x08;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  /** Gets each event and returns the one to send, or null to send nothing. */
  private volatile UnaryOperator<byte[]> filter = event -> event;

  Relay(int source) throws IOException {
    Thread.ofVirtual()
        .start(() ->
            untilClosed(() -> {
              while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), source);
                sockets.addAll(List.of(client, server));
                AtomicBoolean dumping = new AtomicBoolean();
                pipe(
                    client,
                    server,
                    (sequence, packet) -> {
                      dumping.compareAndSet(
                          false, sequence == 0 && (packet[0] == 0x12 || packet[0] == 0x1e));
                      return packet;
                    });
                pipe(
                    server,
                    client,
                    (sequence, packet) ->
                        dumping.get()
                            ? filtered(packet)
                            : sequence == 0 && packet[0] == 10 ? withoutTls(packet) : packet);
              }
            }));
  }

  private interface Io {
    void run() throws IOException;
  }

  /** A closed socket is how each of the relay's threads ends. */
  private static void untilClosed(Io work) {
    try {
      work.run();
    } catch (IOException e) {
      LoggerFactory.getLogger(Relay.class).debug("closed", e);
    }
  }

  private static void pipe(Socket from, Socket to, BiFunction<Integer, byte[], byte[]> change) {
    Thread.ofVirtual()
        .start(() ->
            untilClosed(() -> {
              try (from;
                  to) {
                to.setTcpNoDelay(true);
                DataInputStream in =
                    new DataInputStream(new BufferedInputStream(from.getInputStream()));
                while (true) {
                  int header = Integer.reverseBytes(in.readInt());
                  byte[] packet = new byte[header & 0xffffff];
                  in.readFully(packet);
                  packet = change.apply(header >>> 24, packet);
                  if (packet != null) {
                    to.getOutputStream()
                        .write(
                            ByteBuffer.allocate(4 + packet.length)
                                .order(ByteOrder.LITTLE_ENDIAN)
                                .putInt((header & 0xff000000) | packet.length)
                                .put(packet)
                                .array());
                  }
                }
              }
            }));
  }

  private static byte[] withoutTls(byte[] greeting) {
    int versionEnd = 1;
    while (greeting[versionEnd] != 0) {
      versionEnd++;
    }
    greeting[versionEnd + 15] &= (byte) ~SSL_CAPABILITY_HIGH_BYTE;
    return greeting;
  }

  private byte[] filtered(byte[] packet) {
    if (packet[0] != 0) {
      return packet;
    }
    byte[] event = filter.apply(Arrays.copyOfRange(packet, 1, packet.length));
    return event == null ? null : ByteBuffer.allocate(1 + event.length).put(1, event).array();
  }

  void filter(UnaryOperator<byte[]> value) {
    filter = value;
  }

  /** Gives a changed event the length and the checksum that make it pass as intact. */
  static byte[] sealed(byte[] event) {
    ByteBuffer fields =
        ByteBuffer.wrap(event).order(ByteOrder.LITTLE_ENDIAN).putInt(9, event.length);
    CRC32 crc = new CRC32();
    crc.update(event, 0, event.length - 4);
    return fields.putInt(event.length - 4, (int) crc.getValue()).array();
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Ends all connections, as a restart of the source does. */
  void cut() {
    Stream.generate(sockets::poll)
        .takeWhile(Objects::nonNull)
        .forEach(socket -> untilClosed(socket::close));
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }
}
