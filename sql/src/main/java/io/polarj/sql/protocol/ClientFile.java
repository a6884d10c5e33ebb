package io.polarj.sql.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.load.FileSource;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.TableVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.protocol.packet.PacketChannel;
import io.polarj.sql.protocol.packet.PacketFramer;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.charset.TextCodec;
import java.io.IOException;
import java.io.InputStream;

/**
 * The file of LOAD DATA LOCAL, which the client sends as packets followed by an empty one. Packets
 * are read on demand, so TCP limits a fast client. Used by the connection's thread only.
 */
final class ClientFile extends InputStream {
  private static final int FILE_REQUEST = 0xfb;

  private final PacketChannel channel;
  private final long timeoutSeconds;
  private ByteBuf payload = Unpooled.EMPTY_BUFFER;
  private boolean ended;

  private ClientFile(PacketChannel channel, long timeoutSeconds) {
    this.channel = channel;
    this.timeoutSeconds = timeoutSeconds;
  }

  static FileSource source(PacketChannel channel, Session session, int capabilities) {
    return name -> {
      if ((capabilities & Capabilities.LOCAL_FILES) == 0
          || !session.variable(TableVariables.LOCAL_INFILE)) {
        throw SqlError.LOCAL_FILES_DISABLED.with();
      }
      channel
          .writer()
          .begin()
          .writeByte(FILE_REQUEST)
          .writeBytes(
              TextCodec.of(session.variable(CharsetVariables.CHARACTER_SET_CLIENT)).encode(name))
          .end();
      channel.flush();
      return new ClientFile(channel, session.variable(Variables.NET_READ_TIMEOUT));
    };
  }

  @Override
  public int read() throws IOException {
    return hasData() ? payload.readUnsignedByte() : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (!hasData()) {
      return -1;
    }
    int count = Math.min(length, payload.readableBytes());
    payload.readBytes(target, offset, count);
    return count;
  }

  private boolean hasData() throws IOException {
    if (!ended && !payload.isReadable()) {
      receive().discard().requireNone();
    }
    return !ended;
  }

  private PacketFramer.Packet receive() throws IOException {
    release();
    try {
      PacketFramer.Packet packet = channel.read(timeoutSeconds, timeoutSeconds);
      channel.writer().sequence(packet.sequence() + 1);
      payload = packet.payload();
      ended = !payload.isReadable();
      return packet;
    } catch (PacketChannel.Closed e) {
      ended = true;
      channel.close(); // The rest of the file must not be read as commands.
      throw e;
    }
  }

  private void release() {
    payload.release();
    payload = Unpooled.EMPTY_BUFFER;
  }

  /** Discards the rest: the client reads no reply until it has sent the whole file. */
  @Override
  public void close() throws IOException {
    while (!ended) {
      receive();
    }
    release();
  }
}
