package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.PacketReader;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A minimal MySQL client for tests that need control over single packets. */
public final class RawClient implements AutoCloseable {
  static final int QUERY = 0x03;
  static final int CLOSE = 0x19;
  static final int PREPARE = 0x16;
  static final int EXECUTE = 0x17;
  static final int LONG_DATA = 0x18;
  private static final int COMPRESS = 1 << 5;
  private static final int MAX_PAYLOAD = 0xffffff;
  private static final int TIMEOUT_MILLIS = 120_000;

  /** {@code error} is 0 on success. {@code values} has the first column of a text result. */
  public record Reply(int error, String message, int status, List<String> values) {}

  private final Socket socket;
  private InputStream in;
  private boolean compressed;
  private int frameSequence;

  RawClient(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  /** Logs in as root, to the database "test". */
  public static RawClient connect(int port) throws IOException {
    return connect(port, "root", "test");
  }

  /** Logs in without a password. */
  public static RawClient connect(int port, String user, String schema) throws IOException {
    return connect(port, user, schema, 0);
  }

  /** A client that may send local files, and uses zlib if {@code compressed}. */
  public static RawClient connect(int port, String user, String schema, boolean compressed)
      throws IOException {
    return connect(port, user, schema, Capabilities.LOCAL_FILES | (compressed ? COMPRESS : 0));
  }

  /** Logs in with further capabilities. */
  public static RawClient connect(int port, String user, String schema, int capabilities)
      throws IOException {
    RawClient client = new RawClient(new Socket(InetAddress.getLoopbackAddress(), port));
    client.read();
    client.send(1, login(capabilities, user, schema));
    assertThat(client.reply().error()).isZero();
    if ((capabilities & COMPRESS) != 0) {
      client.compressed = true;
      client.in = client.inflated(client.in);
    }
    return client;
  }

  /** A handshake response. Its first 32 bytes are an SSLRequest if the SSL capability is given. */
  static ByteBuf login(int capabilities) {
    return login(capabilities, "root", "test");
  }

  private static ByteBuf login(int capabilities, String user, String schema) {
    return Unpooled.buffer()
        .writeIntLE(
            capabilities
                | Capabilities.PROTOCOL_41
                | Capabilities.SECURE_CONNECTION
                | Capabilities.CONNECT_WITH_DB
                | Capabilities.MULTI_STATEMENTS)
        .writeIntLE(1 << 30)
        .writeByte(255)
        .writeZero(23)
        .writeBytes((user + "\0\0" + schema + "\0").getBytes(UTF_8));
  }

  public static ByteBuf command(int command) {
    return Unpooled.buffer().writeByte(command);
  }

  static byte[] frame(int sequence, ByteBuf part) {
    return ByteBufUtil.getBytes(
        Unpooled.buffer().writeMediumLE(part.readableBytes()).writeByte(sequence).writeBytes(part));
  }

  public void send(int firstSequence, ByteBuf payload) throws IOException {
    frameSequence = firstSequence == 0 ? 0 : frameSequence;
    int length = MAX_PAYLOAD;
    for (int sequence = firstSequence; length == MAX_PAYLOAD; sequence++) {
      length = Math.min(MAX_PAYLOAD, payload.readableBytes());
      write(frame(sequence, payload.readSlice(length)));
    }
  }

  public void write(byte[] bytes) throws IOException {
    if (!compressed) {
      socket.getOutputStream().write(bytes);
      return;
    }
    for (int at = 0; at < bytes.length; at += MAX_PAYLOAD) {
      int length = Math.min(MAX_PAYLOAD, bytes.length - at);
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
        out.write(bytes, at, length);
      }
      ByteBuf frame = Unpooled.buffer().writeMediumLE(packed.size()).writeByte(frameSequence++);
      socket
          .getOutputStream()
          .write(
              ByteBufUtil.getBytes(frame.writeMediumLE(length).writeBytes(packed.toByteArray())));
    }
  }

  private InputStream inflated(InputStream frames) {
    return new InputStream() {
      private InputStream frame = InputStream.nullInputStream();

      @Override
      public int read() throws IOException {
        return hasData() ? frame.read() : -1;
      }

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : hasData() ? frame.read(target, offset, length) : -1;
      }

      private boolean hasData() throws IOException {
        if (frame.available() == 0) {
          ByteBuf header = Unpooled.wrappedBuffer(frames.readNBytes(7));
          if (header.readableBytes() < 7) {
            return false;
          }
          frame = new ByteArrayInputStream(frames.readNBytes(header.readUnsignedMediumLE()));
          frameSequence = header.readUnsignedByte() + 1;
          if (header.readUnsignedMediumLE() > 0) {
            try (InputStream plain = new InflaterInputStream(frame)) {
              frame = new ByteArrayInputStream(plain.readAllBytes());
            }
          }
        }
        return true;
      }
    };
  }

  public ByteBuf read() throws IOException {
    ByteBuf header = Unpooled.wrappedBuffer(in.readNBytes(4));
    if (header.readableBytes() < 4) {
      throw new EOFException("the server closed the connection");
    }
    int length = header.readUnsignedMediumLE();
    ByteBuf part = Unpooled.wrappedBuffer(in.readNBytes(length));
    return length == MAX_PAYLOAD ? Unpooled.wrappedBuffer(part, read()) : part;
  }

  public Reply call(ByteBuf payload) throws IOException {
    send(0, payload);
    return reply();
  }

  public Reply query(String sql) throws IOException {
    return call(command(QUERY).writeBytes(sql.getBytes(UTF_8)));
  }

  /** Runs a statement that must succeed. */
  public Reply run(String sql) throws IOException {
    Reply reply = query(sql);
    assertThat(reply.error()).as("%.100s: %s", sql, reply.message()).isZero();
    return reply;
  }

  /** Returns the statement's ID. */
  int prepare(String sql) throws IOException {
    send(0, command(PREPARE).writeBytes(sql.getBytes(UTF_8)));
    ByteBuf ok = read();
    assertThat(ok.getByte(0)).as(ok.toString(UTF_8)).isZero();
    skipDefinitions(ok.getUnsignedShortLE(7));
    skipDefinitions(ok.getUnsignedShortLE(5));
    return ok.getIntLE(1);
  }

  void skipDefinitions(long count) throws IOException {
    for (long i = 0; count > 0 && i <= count; i++) {
      read();
    }
  }

  /** Runs LOAD DATA LOCAL, and sends the file as that many packets of the same text. */
  Reply load(String sql, String text, int packets) throws IOException {
    send(0, command(QUERY).writeBytes(sql.getBytes(UTF_8)));
    ByteBuf request = read();
    if (request.getUnsignedByte(0) != 0xfb) {
      return reply(request);
    }
    for (int i = 0; i < packets; i++) {
      write(frame(2 + i, Unpooled.copiedBuffer(text, UTF_8)));
    }
    write(frame(2 + packets, Unpooled.EMPTY_BUFFER));
    return reply();
  }

  /** Commands that end with an error code, or with 0. */
  interface Exchange {
    int run() throws IOException;
  }

  /**
   * A server may send an error and close the connection while this client is still sending. The
   * write then fails, and this returns that error. It throws if the server has sent none.
   */
  int errorOf(Exchange exchange) throws IOException {
    try {
      return exchange.run();
    } catch (SocketException closed) {
      int error = reply().error();
      if (error == 0) {
        throw closed;
      }
      return error;
    }
  }

  /** Reads one OK packet, error or result set. */
  Reply reply() throws IOException {
    return reply(read());
  }

  private Reply reply(ByteBuf first) throws IOException {
    ByteBuf packet = first;
    if (packet.getByte(0) == 0) {
      PacketReader ok = new PacketReader(packet.skipBytes(1));
      ok.readLengthEncoded();
      ok.readLengthEncoded();
      return new Reply(0, "", ok.readShort(), List.of());
    }
    List<String> values = new ArrayList<>();
    if (!endsResult(packet)) {
      skipDefinitions(new PacketReader(packet).readLengthEncoded());
      for (packet = read(); !endsResult(packet); packet = read()) {
        values.add(
            packet.getUnsignedByte(0) == 0xfb
                ? "NULL"
                : new PacketReader(packet).readLengthEncodedString());
      }
    }
    return packet.getUnsignedByte(0) == 0xff
        ? new Reply(packet.getUnsignedShortLE(1), packet.skipBytes(9).toString(UTF_8), 0, values)
        : new Reply(0, "", packet.getUnsignedShortLE(3), values);
  }

  private static boolean endsResult(ByteBuf packet) {
    return packet.getUnsignedByte(0) == 0xff
        || (packet.getUnsignedByte(0) == 0xfe && packet.readableBytes() < 9);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
