package io.polarj.engine.api;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * An event of MySQL's binary log that has no position or checksum yet.
 *
 * @param flags those of the event's header
 * @param epochSeconds the time in the header, or 0 for the time of the commit
 */
public record BinlogEvent(int type, int flags, long epochSeconds, byte[] body) {
  public static final int QUERY = 2;
  public static final int ROTATE = 4;
  public static final int FORMAT_DESCRIPTION = 15;
  public static final int XID = 16;
  public static final int TABLE_MAP = 19;
  public static final int INCIDENT = 26;
  public static final int HEARTBEAT = 27;
  public static final int WRITE_ROWS = 30;
  public static final int UPDATE_ROWS = 31;
  public static final int DELETE_ROWS = 32;
  public static final int GTID = 33;
  public static final int PREVIOUS_GTIDS = 35;

  /** {u32 time, u8 type, u32 server id, u32 length, u32 end position, u16 flags} */
  public static final int HEADER_BYTES = 19;

  public static final int CHECKSUM_BYTES = 4;

  public BinlogEvent(int type, byte[] body) {
    this(type, 0, 0, body);
  }

  /** The event that sends a reader to a position in a file. */
  public static BinlogEvent rotate(String file, long offset, int flags) {
    byte[] name = file.getBytes(US_ASCII);
    ByteBuffer body = ByteBuffer.allocate(Long.BYTES + name.length).order(ByteOrder.LITTLE_ENDIAN);
    return new BinlogEvent(ROTATE, flags, 0, body.putLong(offset).put(name).array());
  }

  /** The length with the header and the checksum. */
  public int length() {
    return HEADER_BYTES + body.length + CHECKSUM_BYTES;
  }

  /** The complete event. As in MySQL, the header holds only the low 32 bits of the position. */
  public byte[] encode(int serverId, long endPosition, long commitEpochSeconds) {
    ByteBuffer out = ByteBuffer.allocate(length()).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt((int) (epochSeconds == 0 ? commitEpochSeconds : epochSeconds)).put((byte) type);
    out.putInt(serverId).putInt(length()).putInt((int) endPosition).putShort((short) flags);
    out.put(body);
    CRC32 checksum = new CRC32();
    checksum.update(out.array(), 0, out.position());
    return out.putInt((int) checksum.getValue()).array();
  }
}
