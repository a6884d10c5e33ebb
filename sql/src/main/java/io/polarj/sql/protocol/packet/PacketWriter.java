package io.polarj.sql.protocol.packet;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.util.ReferenceCountUtil;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.SessionStatistics;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Appends packets to a buffer, which is passed to the channel when it is full or flushed. Payloads
 * of 16 MiB or more are split as the protocol requires. Owned by the connection's thread.
 */
public final class PacketWriter {
  private static final int MAX_PAYLOAD = 0xffffff;
  private static final int FULL_BYTES = 128 * 1024;
  private static final int MAX_REUSED_BYTES = 32 * 1024;

  /** A point between packets. */
  public record Mark(long handOvers, int offset, int sequence) {}

  /** Beyond twice the size of a batch, the buffer is counted until the client has taken it. */
  private static final int UNCOUNTED_BYTES = 2 * FULL_BYTES;

  /** A buffer is copied when it grows, and when its packet is split. */
  private static final int COPIES = 2;

  private final Allocation memory;
  private final ByteBufAllocator allocator;
  private final Consumer<ByteBuf> sink;
  private final SessionStatistics statistics;
  private final Runnable awaitWritable;
  private ByteBuf buffer;
  private ByteBuf previous; // retained for reuse, or null
  private int packetStart = -1;
  private int sequence;
  private long handOvers;
  private boolean capturing;
  private boolean betweenRows;
  private boolean inResult;
  private boolean countsBytes = true;

  /**
   * {@code sink} takes ownership of each filled buffer. {@code awaitWritable} sends those buffers,
   * and returns when the channel is writable again.
   */
  public PacketWriter(
      ByteBufAllocator allocator, Consumer<ByteBuf> sink, Runnable awaitWritable, Session session) {
    this.statistics = session.statistics();
    this.memory = session.memory().allocate();
    this.allocator = allocator;
    this.sink = sink;
    this.awaitWritable = awaitWritable;
    this.buffer = allocator.directBuffer(4096);
  }

  /** Leaves Bytes_sent to the sink, which compresses them. */
  public void stopCountingBytes() {
    countsBytes = false;
  }

  /** Sets the sequence number of the next packet. */
  public void sequence(int next) {
    sequence = next & 0xff;
  }

  /** Whether the packets so far end inside a result's rows, where an error may follow. */
  public boolean betweenRows() {
    return betweenRows;
  }

  public void betweenRows(boolean value) {
    betweenRows = value;
  }

  /**
   * Whether the statement's own result has begun. A proxy then passes on only whole rows, until the
   * statement has ended.
   */
  public boolean inResult() {
    return inResult;
  }

  public void inResult(boolean value) {
    inResult = value;
  }

  public PacketWriter begin() {
    if (packetStart >= 0) {
      throw new IllegalStateException("the previous packet is unfinished");
    }
    packetStart = buffer.writerIndex();
    buffer.writeIntLE(0);
    return this;
  }

  /** Ends the packet. It is sent with the next flush, or immediately if the buffer is full. */
  public void end() {
    if (capturing) {
      return;
    }
    int length = buffer.writerIndex() - packetStart - 4;
    if (length < MAX_PAYLOAD) {
      buffer.setIntLE(packetStart, length | (sequence << 24));
      sequence = (sequence + 1) & 0xff;
    } else {
      split(length);
    }
    packetStart = -1;
    if (buffer.readableBytes() >= FULL_BYTES) {
      send();
    }
  }

  /** Sends the gathered packets in the middle of a reply, and waits while the client lags. */
  public void send() {
    handOver();
    try (memory) {
      awaitWritable.run();
    }
  }

  private void split(int length) {
    ByteBuf whole = buffer;
    int payload = packetStart + 4;
    ByteBuf parts = allocator.directBuffer(whole.readableBytes() + 64);
    parts.writeBytes(whole, whole.readerIndex(), packetStart - whole.readerIndex());
    int left = length;
    while (true) {
      int part = Math.min(left, MAX_PAYLOAD);
      parts.writeIntLE(part | (sequence << 24));
      sequence = (sequence + 1) & 0xff;
      parts.writeBytes(whole, payload, part);
      payload += part;
      left -= part;
      if (part < MAX_PAYLOAD) {
        break;
      }
    }
    whole.release();
    buffer = parts;
  }

  /** Discards an unfinished packet after an error while writing its values. */
  public void abandon() {
    betweenRows = false;
    if (packetStart >= 0) {
      buffer.writerIndex(packetStart);
      packetStart = -1;
    }
    if (memory.bytes() > 0) {
      buffer.capacity(Math.max(buffer.writerIndex(), MAX_REUSED_BYTES));
      memory.close();
    }
  }

  /** Throws, and abandons the packet, if there is no memory for that many more bytes. */
  private void makeRoom(int bytes) {
    long size = (long) buffer.writerIndex() + bytes;
    if (size > UNCOUNTED_BYTES) {
      try {
        memory.resize(COPIES * size);
      } catch (SqlException e) {
        abandon();
        throw e;
      }
    }
  }

  /** Returns the payload of the one packet that {@code writer} builds, instead of sending it. */
  public byte[] capture(Runnable writer) {
    capturing = true;
    try {
      writer.run();
      return ByteBufUtil.getBytes(buffer, packetStart + 4, buffer.writerIndex() - packetStart - 4);
    } finally {
      capturing = false;
      abandon();
    }
  }

  public Mark mark() {
    return new Mark(handOvers, buffer.writerIndex(), sequence);
  }

  /** A copy of the packets after the mark. Empty if some of them have been sent. */
  public byte[] copySince(Mark mark) {
    return mark.handOvers() == handOvers
        ? ByteBufUtil.getBytes(buffer, mark.offset(), buffer.writerIndex() - mark.offset())
        : new byte[0];
  }

  /** Forgets the packets after the mark. Returns false if some of them have been sent. */
  public boolean rewind(Mark mark) {
    if (mark.handOvers() != handOvers) {
      return false;
    }
    buffer.writerIndex(mark.offset());
    betweenRows = false;
    packetStart = -1;
    sequence = mark.sequence();
    return true;
  }

  /** Passes the gathered packets to the sink. */
  public void handOver() {
    if (!buffer.isReadable()) {
      return;
    }
    if (countsBytes) {
      statistics.add(StatusCounter.BYTES_SENT, buffer.readableBytes());
    }
    ByteBuf full = buffer;
    if (previous != null && previous.refCnt() == 1) {
      buffer = previous.clear(); // The sink has released it.
    } else {
      ReferenceCountUtil.release(previous);
      buffer = allocator.directBuffer(4096);
    }
    previous = full.capacity() <= MAX_REUSED_BYTES ? full.retain() : null;
    handOvers++;
    sink.accept(full);
  }

  public void release() {
    ReferenceCountUtil.release(previous);
    previous = null;
    buffer.release();
    buffer = Unpooled.EMPTY_BUFFER;
  }

  public PacketWriter writeByte(int value) {
    buffer.writeByte(value);
    return this;
  }

  public PacketWriter writeShort(int value) {
    buffer.writeShortLE(value);
    return this;
  }

  public PacketWriter writeInt(int value) {
    buffer.writeIntLE(value);
    return this;
  }

  public PacketWriter writeLong(long value) {
    buffer.writeLongLE(value);
    return this;
  }

  public PacketWriter writeZeros(int count) {
    buffer.writeZero(count);
    return this;
  }

  public PacketWriter writeBytes(byte[] bytes) {
    makeRoom(bytes.length);
    buffer.writeBytes(bytes);
    return this;
  }

  public PacketWriter writeLengthEncoded(long value) {
    if (Long.compareUnsigned(value, 251) < 0) {
      buffer.writeByte((int) value);
    } else if (Long.compareUnsigned(value, 0x10000) < 0) {
      buffer.writeByte(0xfc).writeShortLE((int) value);
    } else if (Long.compareUnsigned(value, 0x1000000) < 0) {
      buffer.writeByte(0xfd).writeMediumLE((int) value);
    } else {
      buffer.writeByte(0xfe).writeLongLE(value);
    }
    return this;
  }

  public PacketWriter writeLengthEncoded(byte[] bytes) {
    writeLengthEncoded(bytes.length);
    makeRoom(bytes.length);
    buffer.writeBytes(bytes);
    return this;
  }

  public PacketWriter writeLengthEncoded(String text) {
    // The JDK encodes whole arrays at once, several times faster than measuring and writing
    // character by character into the buffer.
    return writeLengthEncoded(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a number as length-encoded decimal text, without allocating a string. */
  public PacketWriter writeLengthEncodedDecimal(long value) {
    if (value == Long.MIN_VALUE) {
      return writeLengthEncoded(Long.toString(value));
    }
    long magnitude = Math.abs(value);
    int digits = 1;
    for (long power = 10; digits < 19 && magnitude >= power; power *= 10) {
      digits++;
    }
    int length = value < 0 ? digits + 1 : digits;
    buffer.writeByte(length);
    int at = buffer.writerIndex();
    buffer.ensureWritable(length);
    if (value < 0) {
      buffer.setByte(at, '-');
    }
    for (int i = length - 1; i >= length - digits; i--) {
      buffer.setByte(at + i, (int) ('0' + magnitude % 10));
      magnitude /= 10;
    }
    buffer.writerIndex(at + length);
    return this;
  }

  public PacketWriter writeNulTerminated(String text) {
    buffer.writeCharSequence(text, StandardCharsets.UTF_8);
    buffer.writeByte(0);
    return this;
  }

  public PacketWriter writeRest(String text) {
    buffer.writeCharSequence(text, StandardCharsets.UTF_8);
    return this;
  }
}
