package io.polarj.binlog.follow.event;

import java.util.Arrays;

/** One binlog event, whose length and checksum are verified. Immutable. */
public final class Event {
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

  static final int HEADER_BYTES = 19;
  static final int LENGTH_OFFSET = 9;
  static final int FLAGS_OFFSET = 17;

  /** The largest max_allowed_packet, with room for the headers. */
  public static final int MAX_BYTES = (1 << 30) + (1 << 20);

  private static final int IGNORABLE = 0x80;

  private final byte[] bytes;
  private final int start;
  private final int end;

  Event(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** Reads the result of {@link #toBytes}. */
  public static Event of(byte[] bytes) {
    return new Event(bytes, 0, bytes.length);
  }

  public byte[] toBytes() {
    return Arrays.copyOfRange(bytes, start, end);
  }

  private long header(int offset, int width) {
    return new EventReader(bytes, start + offset, end).unsigned(width);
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

  EventReader body() {
    return new EventReader(bytes, start + HEADER_BYTES, end);
  }

  /** The types from 160 on are MariaDB's. */
  public Kind kind() {
    return switch (type()) {
      case 33, 34, 42, 162 -> Kind.GTID;
      case 2, 18, 165 -> Kind.QUERY;
      case 19 -> Kind.TABLE_MAP;
      case 23, 24, 25, 30, 31, 32, 39, 166, 167, 168, 169, 170, 171 -> Kind.ROWS;
      case 16 -> Kind.COMMIT;
      case 38 -> Kind.XA_PREPARE;
      case 40 -> Kind.PAYLOAD;
      case 4 -> Kind.ROTATE;
      case 27 -> Kind.HEARTBEAT;
      case 26 -> Kind.INCIDENT;
      case 5, 9, 11, 13, 14, 17 -> Kind.STATEMENT_CONTEXT;
      case 3, 15, 28, 29, 35, 36, 37, 160, 161, 163, 164 -> Kind.INFORMATION;
      default -> (header(FLAGS_OFFSET, 2) & IGNORABLE) != 0 ? Kind.INFORMATION : Kind.UNKNOWN;
    };
  }

  /** Of a ROTATE event: the offset at which the stream continues. */
  public long nextOffset() {
    return body().unsigned(8);
  }

  /** Of a ROTATE event: the file in which the stream continues. */
  public String nextFile() {
    EventReader in = body();
    in.skip(8);
    return in.text(in.remaining());
  }

  /** Of an XA_PREPARE event: whether it stands for XA COMMIT ... ONE PHASE. */
  public boolean onePhase() {
    return body().u8() != 0;
  }
}
