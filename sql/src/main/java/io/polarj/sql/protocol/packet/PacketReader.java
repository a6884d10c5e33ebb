package io.polarj.sql.protocol.packet;

import io.netty.buffer.ByteBuf;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.value.charset.TextCodec;
import java.nio.charset.StandardCharsets;

/** Reads the fields of one packet's payload. Every read is bounds-checked. */
public final class PacketReader {
  private final ByteBuf payload;

  public PacketReader(ByteBuf payload) {
    this.payload = payload;
  }

  /** Reads the remaining bytes without consuming them here. */
  public PacketReader duplicate() {
    return new PacketReader(payload.duplicate());
  }

  public int remaining() {
    return payload.readableBytes();
  }

  public int readByte() {
    need(1);
    return payload.readUnsignedByte();
  }

  public int readShort() {
    need(2);
    return payload.readUnsignedShortLE();
  }

  int readMedium() {
    need(3);
    return payload.readUnsignedMediumLE();
  }

  public int readInt() {
    need(4);
    return payload.readIntLE();
  }

  public long readLong() {
    need(8);
    return payload.readLongLE();
  }

  public void skip(int bytes) {
    need(bytes);
    payload.skipBytes(bytes);
  }

  public byte[] readBytes(int count) {
    need(count);
    byte[] bytes = new byte[count];
    payload.readBytes(bytes);
    return bytes;
  }

  public byte[] readRest() {
    return readBytes(remaining());
  }

  /** A length-encoded integer. */
  public long readLengthEncoded() {
    int first = readByte();
    return switch (first) {
      case 0xfc -> readShort();
      case 0xfd -> readMedium();
      case 0xfe -> readLong();
      case 0xfb, 0xff -> throw malformed("length " + first);
      default -> first;
    };
  }

  public byte[] readLengthEncodedBytes() {
    return readBytes(readLength());
  }

  /** The length of the string that follows. */
  public int readLength() {
    long length = readLengthEncoded();
    if (length < 0 || length > remaining()) {
      throw malformed("length " + length + " of " + remaining() + " bytes");
    }
    return (int) length;
  }

  public String readLengthEncodedString() {
    return new String(readLengthEncodedBytes(), StandardCharsets.UTF_8);
  }

  public String readNulTerminated() {
    return readNulTerminated(TextCodec.of(CharacterSet.UTF8MB4));
  }

  public String readNulTerminated(TextCodec codec) {
    int length = payload.bytesBefore((byte) 0);
    if (length < 0) {
      throw malformed("unterminated string");
    }
    String text = codec.decode(readBytes(length));
    payload.skipBytes(1);
    return text;
  }

  public static SqlException malformed(String what) {
    return SqlError.MALFORMED_PACKET.with(what);
  }

  private void need(int bytes) {
    if (bytes < 0 || payload.readableBytes() < bytes) {
      throw malformed("needs " + bytes + " bytes, " + payload.readableBytes() + " are left");
    }
  }
}
