package io.polarj.platform.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.polarj.platform.FormatLevel;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The wire format over TCP and RDMA, which is little-endian. Each side sends a hello and then
 * frames:
 *
 * <pre>
 * hello:  magic int "PLRJ" | version short | highest format level short | cluster id long
 * frame:  length int (of what follows) | version byte | 0 byte | type id short
 *         | CRC32C int (of the four bytes before it, then the body) | body
 * </pre>
 */
public final class Frames {
  static final int MAX_BODY_BYTES = 8 << 20;
  public static final int HELLO_BYTES = 16;
  static final int HEADER_BYTES = 12;
  private static final int CHECKSUM_AT = 8;
  private static final int MAGIC = 'P' | 'L' << 8 | 'R' << 16 | 'J' << 24;

  /** The first two bytes of a TLS ClientHello, in little-endian order. */
  private static final int TLS_HANDSHAKE = 0x0316;

  private static final int VERSION = 1;

  /** The header bytes that the length field includes. */
  private static final int COUNTED_HEADER_BYTES = 8;

  private static final int MAX_RETAINED_WRITER_BYTES = 1 << 20;

  private final CodecRegistry codecs;
  private final CRC32C crc = new CRC32C();
  private MessageWriter body = MessageWriter.gathering(8 << 10);

  /** Each thread that encodes or decodes needs its own instance. */
  public Frames(CodecRegistry codecs) {
    this.codecs = codecs;
  }

  public static ByteBuf hello(ByteBufAllocator allocator, long clusterId) {
    return allocator
        .directBuffer(HELLO_BYTES)
        .writeIntLE(MAGIC)
        .writeShortLE(VERSION)
        .writeShortLE(FormatLevel.NEWEST.code())
        .writeLongLE(clusterId);
  }

  /** Reads and validates the peer's hello. */
  public static void checkHello(ByteBuf in, long clusterId) {
    readHello(in, clusterId);
  }

  /** Also returns the highest format level that the peer reads. Release 0.2 sends 0 there. */
  static FormatLevel readHello(ByteBuf in, long clusterId) {
    int magic = in.readIntLE();
    if ((magic & 0xFFFF) == TLS_HANDSHAKE) {
      throw new MalformedMessageException(
          "the peer uses TLS, but this host has no certificate; see docs/operators/SECURITY.md");
    }
    if (magic != MAGIC) {
      throw new MalformedMessageException(
          "the peer does not use the PolarJ protocol: it began with 0x"
              + Integer.toHexString(magic));
    }
    int version = in.readShortLE();
    if (version != VERSION) {
      throw new MalformedMessageException(
          "the peer uses protocol version " + version + ", this node " + VERSION);
    }
    FormatLevel level = FormatLevel.ofPeer(in.readUnsignedShortLE());
    long peersCluster = in.readLongLE();
    if (peersCluster != clusterId) {
      throw new MalformedMessageException(
          "the peer belongs to cluster " + peersCluster + ", this node to " + clusterId);
    }
    return level;
  }

  public ByteBuf encode(Message message, ByteBufAllocator allocator) {
    body.reset();
    int typeId = codecs.encode(message, body);
    int length = body.length();
    if (length > MAX_BODY_BYTES) {
      throw new IllegalArgumentException(
          message.getClass().getName() + " has " + length + " bytes; at most " + MAX_BODY_BYTES);
    }
    ByteBuf frame = allocator.directBuffer(HEADER_BYTES + length);
    frame
        .writeIntLE(COUNTED_HEADER_BYTES + length)
        .writeByte(VERSION)
        .writeByte(0)
        .writeShortLE(typeId)
        .writeIntLE(0);
    body.forEachPart(frame::writeBytes);
    // Checksums the copy, because a payload in shared memory may change meanwhile.
    frame.setIntLE(CHECKSUM_AT, checksum(typeId, frame.nioBuffer(HEADER_BYTES, length)));
    if (body.capacity() > MAX_RETAINED_WRITER_BYTES) {
      body = MessageWriter.gathering(8 << 10);
    } else {
      body.reset();
    }
    return frame;
  }

  /** The length of the incomplete frame for which {@link #decode} has returned null. */
  public static int frameBytes(ByteBuf in) {
    if (in.readableBytes() < 4) {
      throw new MalformedMessageException("a frame is truncated within its length field");
    }
    return 4 + in.getIntLE(in.readerIndex());
  }

  /** Returns the next message, or null if its frame is incomplete. */
  public Message decode(ByteBuf in) {
    if (in.readableBytes() < 4) {
      return null;
    }
    int length = in.getIntLE(in.readerIndex());
    if (length < COUNTED_HEADER_BYTES || length > COUNTED_HEADER_BYTES + MAX_BODY_BYTES) {
      throw new MalformedMessageException("a frame of " + length + " bytes");
    }
    if (in.readableBytes() < 4 + length) {
      return null;
    }
    in.skipBytes(4);
    int version = in.readUnsignedByte();
    int flags = in.readUnsignedByte();
    int typeId = in.readUnsignedShortLE();
    int expected = in.readIntLE();
    ByteBuffer bytes = in.nioBuffer(in.readerIndex(), length - COUNTED_HEADER_BYTES);
    in.skipBytes(bytes.remaining());
    startChecksum(version, flags, typeId);
    crc.update(bytes.duplicate());
    if ((int) crc.getValue() != expected) {
      throw new MalformedMessageException("checksum mismatch in a frame of type " + typeId);
    }
    if (version != VERSION || flags != 0) {
      throw new MalformedMessageException("a frame of version " + version + ", flags " + flags);
    }
    return codecs.decode(typeId, new MessageReader(bytes));
  }

  private int checksum(int typeId, ByteBuffer bytes) {
    startChecksum(VERSION, 0, typeId);
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private void startChecksum(int version, int flags, int typeId) {
    crc.reset();
    crc.update(version);
    crc.update(flags);
    crc.update(typeId & 0xff);
    crc.update(typeId >>> 8);
  }
}
