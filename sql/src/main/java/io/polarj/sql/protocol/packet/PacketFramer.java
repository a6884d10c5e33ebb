package io.polarj.sql.protocol.packet;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import java.util.List;

/**
 * Cuts the byte stream into packets and joins those that were split at 16 MiB. Of a packet over the
 * limit, or without memory, only the first bytes are kept, so that the connection can report the
 * error and continue. Used by the connection's thread only.
 */
public final class PacketFramer extends ByteToMessageDecoder {
  /** The limit on packets from a client that has not logged in yet. */
  public static final int LOGIN_LIMIT_BYTES = 128 * 1024;

  /**
   * A packet: its payload, which the receiver releases, and the sequence number of its last part.
   */
  public record Packet(ByteBuf payload, int sequence, Discard discard) {
    public Packet retained() {
      payload.retain();
      return this;
    }

    /** Reads the payload, or throws if it is incomplete. */
    public PacketReader reader() {
      discard.requireNone();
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

  /** A packet up to this size is not counted, so that a connection can always send a command. */
  static final int UNCOUNTED_BYTES = 32 * 1024;

  private final ConnectionMemory memory;
  private int limitBytes;
  private boolean firstPacket = true;
  private boolean stopped;
  private long receivedBytes;

  // The packet in progress
  private ByteBuf gathered;
  private Allocation counted;
  private Discard discard = Discard.NONE;
  private int missingBytes;
  private boolean lastPart;
  private int sequence;

  public PacketFramer(int limitBytes, ConnectionMemory memory) {
    this.memory = memory;
    this.counted = memory.allocate();
    this.limitBytes = limitBytes;
  }

  /** Replaces this framer with a TLS handler and a new framer, which it returns. */
  public PacketFramer startTls(ChannelPipeline pipeline, SslContext tls) {
    return startTls(pipeline, tls.newHandler(pipeline.channel().alloc()));
  }

  public PacketFramer startTls(ChannelPipeline pipeline, ChannelHandler tls) {
    String name = pipeline.context(this).name();
    PacketFramer next = new PacketFramer(limitBytes, memory);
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
      admitPart();
      if (gathered == null
          && lastPart
          && discard == Discard.NONE
          && in.readableBytes() >= missingBytes) {
        emit(in.readRetainedSlice(missingBytes), out);
        return;
      }
    }
    gather(context, in);
    if (missingBytes == 0 && lastPart) {
      emit(gathered, out);
    }
  }

  private void admitPart() {
    if (discard != Discard.NONE) {
      return;
    }
    long bytes = (gathered == null ? 0L : gathered.readableBytes()) + missingBytes;
    if (bytes > limitBytes) {
      discard = Discard.TOO_LARGE;
    } else if (bytes > UNCOUNTED_BYTES && !counted.tryResize(bytes)) {
      discard = Discard.NO_MEMORY;
    }
    if (discard != Discard.NONE && gathered != null) {
      ByteBuf all = gathered;
      gathered = all.copy(0, KEPT_BYTES);
      all.release();
      counted.close();
    }
  }

  private void gather(ChannelHandlerContext context, ByteBuf in) {
    if (gathered == null) {
      gathered = context.alloc().buffer();
    }
    int wanted =
        discard == Discard.NONE ? missingBytes : Math.max(0, KEPT_BYTES - gathered.readableBytes());
    int available = Math.min(missingBytes, in.readableBytes());
    gathered.ensureWritable(wanted).writeBytes(in, in.readerIndex(), Math.min(wanted, available));
    in.skipBytes(available);
    missingBytes -= available;
    receivedBytes += available;
  }

  private void emit(ByteBuf payload, List<Object> out) {
    Packet packet = new Packet(withMemory(payload), sequence, discard);
    out.add(packet);
    // TLS records follow an SSLRequest. They stay buffered until this handler is removed.
    stopped = firstPacket && packet.isSslRequest();
    firstPacket = false;
    gathered = null;
    discard = Discard.NONE;
    missingBytes = 0;
    receivedBytes = 0;
  }

  private ByteBuf withMemory(ByteBuf payload) {
    if (counted.bytes() == 0) {
      return payload;
    }
    ByteBuf owner = new CountedBuffer(payload, counted);
    counted = memory.allocate();
    return owner;
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    counted.close();
    if (gathered != null) {
      gathered.release();
      gathered = null;
    }
  }
}
