package io.polarj.engine.api;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** An event of the binary log at its offset in a file, with header and checksum. */
public record StoredEvent(long offset, byte[] bytes) {
  private static final int TYPE_FIELD = 4;
  private static final int FLAGS_FIELD = 17;

  /** In the body of a GTID event, after its flags and the source. */
  private static final int TRANSACTION_FIELD = 17;

  public int type() {
    return Byte.toUnsignedInt(bytes[TYPE_FIELD]);
  }

  public long end() {
    return offset + bytes.length;
  }

  public ByteBuffer body() {
    int length = bytes.length - BinlogEvent.HEADER_BYTES - BinlogEvent.CHECKSUM_BYTES;
    return ByteBuffer.wrap(bytes)
        .slice(BinlogEvent.HEADER_BYTES, length)
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The transaction number of a GTID event. */
  public long transaction() {
    return body().getLong(TRANSACTION_FIELD);
  }

  /** The event without its position. */
  public BinlogEvent unpositioned() {
    ByteBuffer header = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    byte[] body = new byte[body().remaining()];
    body().get(body);
    return new BinlogEvent(
        type(), header.getShort(FLAGS_FIELD), Integer.toUnsignedLong(header.getInt(0)), body);
  }
}
