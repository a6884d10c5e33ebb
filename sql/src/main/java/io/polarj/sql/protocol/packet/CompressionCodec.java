package io.polarj.sql.protocol.packet;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.CorruptedFrameException;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import java.util.function.BooleanSupplier;
import java.util.zip.DataFormatException;

/**
 * MySQL's compressed protocol, as a layer between TLS and the {@link PacketFramer}. A frame has a
 * 3-byte length, a sequence number, the 3-byte length after decompression or 0 if it is stored
 * plain, and the data. Frames and packets need not share their boundaries.
 *
 * <p>A few kilobytes of input can expand to gigabytes. The codec therefore holds one decompressed
 * frame of at most 16 MiB, and passes it on in slices while the receiver wants more. Confined to
 * the channel's event loop.
 */
public final class CompressionCodec extends ChannelDuplexHandler {
  private static final int HEADER_BYTES = 7;
  private static final int SLICE_BYTES = 32 * 1024;
  private static final int MAX_SENT_BYTES = 256 * 1024;

  /** MySQL's threshold. Less data would not get smaller. */
  private static final int MIN_COMPRESSED_BYTES = 50;

  private static final long UNCOUNTED_BYTES = 256 * 1024;

  private final Compression compression;
  private final Allocation memory;
  private final BooleanSupplier wanted;
  private final ByteBuf received = Unpooled.buffer();
  private ChannelHandlerContext context;
  private ByteBuf frame = Unpooled.EMPTY_BUFFER;
  private int sequence;
  private boolean loginAnswered;
  private boolean delivering;
  private boolean stopped;
  private long receivedBytes;
  private long sentBytes;

  private CompressionCodec(Compression compression, Allocation memory, BooleanSupplier wanted) {
    this.memory = memory;
    this.compression = compression;
    this.wanted = wanted;
  }

  /**
   * Compresses all input, and all output after the next write, which is the reply to the login.
   *
   * @param wanted whether the receiver takes more packets. Call {@link #deliver} when it does
   *     again.
   */
  public static CompressionCodec install(
      ChannelPipeline pipeline,
      Compression compression,
      ConnectionMemory memory,
      BooleanSupplier wanted) {
    CompressionCodec codec = new CompressionCodec(compression, memory.allocate(), wanted);
    ChannelHandlerContext framer = pipeline.context(PacketFramer.class);
    if (framer == null) {
      codec.stopped = true; // The channel has closed.
    } else {
      pipeline.addBefore(framer.name(), null, codec);
    }
    return codec;
  }

  /** The size of all frames so far. */
  public long receivedBytes() {
    return receivedBytes;
  }

  public long sentBytes() {
    return sentBytes;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    stopped = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext unused, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      receivedBytes += bytes.readableBytes();
      if (!stopped) {
        count(received.readableBytes() + bytes.readableBytes(), frame.capacity());
        received.discardSomeReadBytes().writeBytes(bytes);
      }
    } catch (SqlException e) {
      refuse(e);
    } finally {
      bytes.release();
    }
    deliver();
  }

  /** Passes on decompressed bytes until the receiver has enough or the input is used up. */
  public void deliver() {
    if (delivering) {
      return;
    }
    delivering = true;
    try {
      while (!stopped && wanted.getAsBoolean() && (frame.isReadable() || readFrame())) {
        int length = Math.min(SLICE_BYTES, frame.readableBytes());
        context.fireChannelRead(context.alloc().buffer(length).writeBytes(frame, length));
      }
    } catch (DataFormatException e) {
      refuse(SqlError.NET_UNCOMPRESS.with(e.getMessage()));
    } catch (SqlException e) {
      refuse(e);
    } finally {
      delivering = false;
    }
  }

  /** Input is copied when its buffer grows, and when a frame is cut from it. */
  private void count(long inputBytes, long frameBytes) {
    memory.resize(Math.max(0, 2 * inputBytes + frameBytes - UNCOUNTED_BYTES));
  }

  /** Returns false if no complete frame has arrived. */
  private boolean readFrame() throws DataFormatException {
    frame = Unpooled.EMPTY_BUFFER;
    if (received.readableBytes() < HEADER_BYTES
        || received.readableBytes()
            < HEADER_BYTES + received.getUnsignedMediumLE(received.readerIndex())) {
      count(received.readableBytes(), 0);
      return false;
    }
    byte[] data = new byte[received.readUnsignedMediumLE()];
    sequence = received.readUnsignedByte() + 1;
    int length = received.readUnsignedMediumLE();
    count(received.readableBytes(), length);
    received.readBytes(data);
    if (!received.isReadable() && received.capacity() > SLICE_BYTES) {
      received.clear().capacity(SLICE_BYTES);
    }
    frame = Unpooled.wrappedBuffer(length == 0 ? data : compression.decompress(data, length));
    return true;
  }

  /** The stream cannot be resynchronized, so the connection ends after the error. */
  private void refuse(SqlException error) {
    stopped = true;
    byte[] text = ("#" + error.sqlState() + error.getMessage()).getBytes(UTF_8);
    ByteBuf packet = Unpooled.buffer().writeMediumLE(3 + text.length).writeByte(sequence);
    var _ =
        context.writeAndFlush(
            encode(packet.writeByte(0xff).writeShortLE(error.code()).writeBytes(text)));
    context.fireExceptionCaught(new CorruptedFrameException(error.getMessage(), error));
  }

  @Override
  public void write(ChannelHandlerContext unused, Object message, ChannelPromise promise) {
    ByteBuf out = loginAnswered ? encode((ByteBuf) message) : (ByteBuf) message;
    loginAnswered = true;
    sentBytes += out.readableBytes();
    var _ = context.write(out, promise);
  }

  /** Releases its argument. */
  private ByteBuf encode(ByteBuf plain) {
    ByteBuf out = context.alloc().ioBuffer();
    try {
      while (plain.isReadable()) {
        byte[] block = new byte[Math.min(MAX_SENT_BYTES, plain.readableBytes())];
        plain.readBytes(block);
        byte[] packed = block.length < MIN_COMPRESSED_BYTES ? null : compression.compress(block);
        byte[] data = packed == null ? block : packed;
        out.writeMediumLE(data.length).writeByte(sequence++);
        out.writeMediumLE(packed == null ? 0 : block.length).writeBytes(data);
      }
      return out.retain();
    } finally {
      out.release();
      plain.release();
    }
  }
}
