package io.polarj.binlog.codec;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.StoredEvent;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** One binlog event, whose length and checksum are verified. Immutable. */
public final class LogEvent {
  /** What an event means to an applier. */
  public enum Kind {
    GTID,
    QUERY,
    TABLE_MAP,
    ROWS,
    COMMIT,
    XA_PREPARE,
    PAYLOAD,
    ROTATE,
    HEARTBEAT,
    /** The source has changed data without logging it. */
    INCIDENT,
    /** Belongs to a statement that is logged as text. */
    STATEMENT_CONTEXT,
    /** Changes nothing. */
    INFORMATION,
    UNKNOWN
  }

  static final int LENGTH_OFFSET = 9;
  static final int FLAGS_OFFSET = 17;

  /** The largest max_allowed_packet, with room for the headers. */
  public static final int MAX_BYTES = (1 << 30) + (1 << 20);

  private static final int IGNORABLE = 0x80;

  private final byte[] bytes;
  private final int start;
  private final int end;

  LogEvent(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** Reads the result of {@link #toBytes}. */
  public static LogEvent of(byte[] bytes) {
    return new LogEvent(bytes, 0, bytes.length);
  }

  public static LogEvent of(StoredEvent stored) {
    return new LogEvent(stored.bytes(), 0, stored.bytes().length - BinlogEvent.CHECKSUM_BYTES);
  }

  public static byte[] withoutChecksum(byte[] event) {
    byte[] shorter = Arrays.copyOf(event, event.length - BinlogEvent.CHECKSUM_BYTES);
    ByteBuffer.wrap(shorter).order(ByteOrder.LITTLE_ENDIAN).putInt(LENGTH_OFFSET, shorter.length);
    return shorter;
  }

  public byte[] toBytes() {
    return Arrays.copyOfRange(bytes, start, end);
  }

  private long header(int offset, int width) {
    return new FieldReader(bytes, start + offset, end).unsigned(width);
  }

  public long timestampSeconds() {
    return header(0, 4);
  }

  public int type() {
    return bytes[start + 4] & 0xff;
  }

  public int size() {
    return end - start;
  }

  /** The low 32 bits of the offset at which the event ends in its file. 0 if it is in no file. */
  public long endOffset() {
    return header(13, 4);
  }

  long flags() {
    return header(FLAGS_OFFSET, 2);
  }

  FieldReader body() {
    return new FieldReader(bytes, start + BinlogEvent.HEADER_BYTES, end);
  }

  /** The types from 160 on are MariaDB's. */
  public Kind kind() {
    return switch (type()) {
      case BinlogEvent.GTID, 34, 42, 162 -> Kind.GTID;
      case BinlogEvent.QUERY, 18, 165 -> Kind.QUERY;
      case BinlogEvent.TABLE_MAP -> Kind.TABLE_MAP;
      case BinlogEvent.WRITE_ROWS, BinlogEvent.UPDATE_ROWS, BinlogEvent.DELETE_ROWS -> Kind.ROWS;
      case 23, 24, 25, 39, 166, 167, 168, 169, 170, 171 -> Kind.ROWS;
      case BinlogEvent.XID -> Kind.COMMIT;
      case 38 -> Kind.XA_PREPARE;
      case 40 -> Kind.PAYLOAD;
      case BinlogEvent.ROTATE -> Kind.ROTATE;
      case BinlogEvent.HEARTBEAT -> Kind.HEARTBEAT;
      case BinlogEvent.INCIDENT -> Kind.INCIDENT;
      case 5, 9, 11, 13, 14, 17 -> Kind.STATEMENT_CONTEXT;
      case BinlogEvent.FORMAT_DESCRIPTION, BinlogEvent.PREVIOUS_GTIDS -> Kind.INFORMATION;
      case 3, 28, 29, 36, 37, 160, 161, 163, 164 -> Kind.INFORMATION;
      default -> (flags() & IGNORABLE) != 0 ? Kind.INFORMATION : Kind.UNKNOWN;
    };
  }

  /** Of a ROTATE event: the offset at which the stream continues. */
  public long nextOffset() {
    return body().unsigned(8);
  }

  /** Of a ROTATE event: the file in which the stream continues. */
  public String nextFile() {
    FieldReader in = body();
    in.skip(8);
    return in.text(in.remaining());
  }

  /** Of an XA_PREPARE event: whether it stands for XA COMMIT ... ONE PHASE. */
  public boolean onePhase() {
    return body().u8() != 0;
  }
}
