package io.polarj.sql.protocol.packet;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.polarj.sql.error.SqlError;
import java.util.List;

/**
 * Cuts the byte stream into packets and joins those that were split at 16 MiB. Of a packet over the
 * limit only the first bytes are kept, so that the connection can report the error and continue.
 * Used by the connection's thread only.
 */
public final class PacketFramer extends ByteToMessageDecoder {
  /** The limit on packets from a client that has not logged in yet. */
  public static final int LOGIN_LIMIT_BYTES = 128 * 1024;

  /**
   * A packet: its payload, which the receiver releases, and the sequence number of its last part.
   */
  public record Packet(ByteBuf payload, int sequence, boolean tooLarge) {
    public Packet retained() {
      payload.retain();
      return this;
    }

    /** Reads the payload, or throws if it is incomplete. */
    public PacketReader reader() {
      if (tooLarge) {
        throw SqlError.PACKET_TOO_LARGE.with();
      }
      return new PacketReader(payload);
    }

    public boolean isSslRequest() {
      return payload.writerIndex() == SSL_REQUEST_BYTES
          && (payload.getIntLE(0) & Capabilities.SSL) != 0;
    }
  }

  private static final int HEADER_BYTES = 4;
  private static final int MAX_PAYLOAD = 0xffffff;
  private static final int SSL_REQUEST_BYTES = 32;

  /** The command and the statement ID. */
  private static final int KEPT_BYTES = 5;

  private int limitBytes;
  private boolean firstPacket = true;
  private boolean stopped;
  private long receivedBytes;

  // The packet in progress
  private ByteBuf gathered;
  private boolean tooLarge;
  private int missingBytes;
  private boolean lastPart;
  private int sequence;

  public PacketFramer(int limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Replaces this framer with a TLS handler and a new framer, which it returns. */
  public PacketFramer startTls(ChannelPipeline pipeline, SslContext tls) {
    return startTls(pipeline, tls.newHandler(pipeline.channel().alloc()));
  }

  public PacketFramer startTls(ChannelPipeline pipeline, ChannelHandler tls) {
    String name = pipeline.context(this).name();
    PacketFramer next = new PacketFramer(limitBytes);
    pipeline.addAfter(name, null, next);
    pipeline.addAfter(name, null, tls);
    pipeline.remove(name); // passes the buffered bytes to the TLS handler
    return next;
  }

  public void limitBytes(int bytes) {
    limitBytes = bytes;
  }

  /** The number of bytes received of an incomplete packet; zero between packets. */
  public long partialBytes() {
    return receivedBytes + actualReadableBytes();
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (stopped) {
      return;
    }
    if (missingBytes == 0) {
      if (in.readableBytes() < HEADER_BYTES) {
        return;
      }
      missingBytes = in.readUnsignedMediumLE();
      sequence = in.readUnsignedByte();
      lastPart = missingBytes < MAX_PAYLOAD;
      receivedBytes += HEADER_BYTES;
      tooLarge |= (gathered == null ? 0L : gathered.readableBytes()) + missingBytes > limitBytes;
      if (gathered == null && lastPart && !tooLarge && in.readableBytes() >= missingBytes) {
        emit(in.readRetainedSlice(missingBytes), out);
        return;
      }
    }
    gather(context, in);
    if (missingBytes == 0 && lastPart) {
      emit(gathered, out);
    }
  }

  private void gather(ChannelHandlerContext context, ByteBuf in) {
    if (gathered == null) {
      gathered = context.alloc().buffer();
    }
    int wanted = tooLarge ? Math.max(0, KEPT_BYTES - gathered.readableBytes()) : missingBytes;
    int available = Math.min(missingBytes, in.readableBytes());
    gathered.ensureWritable(wanted).writeBytes(in, in.readerIndex(), Math.min(wanted, available));
    in.skipBytes(available);
    missingBytes -= available;
    receivedBytes += available;
  }

  private void emit(ByteBuf payload, List<Object> out) {
    Packet packet = new Packet(payload, sequence, tooLarge);
    out.add(packet);
    // TLS records follow an SSLRequest. They stay buffered until this handler is removed.
    stopped = firstPacket && packet.isSslRequest();
    firstPacket = false;
    gathered = null;
    tooLarge = false;
    missingBytes = 0;
    receivedBytes = 0;
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    if (gathered != null) {
      gathered.release();
      gathered = null;
    }
  }
}
