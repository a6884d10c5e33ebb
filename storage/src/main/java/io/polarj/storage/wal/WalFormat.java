package io.polarj.storage.wal;

import io.polarj.storage.disk.Checksum;
import java.nio.ByteBuffer;

/**
 * Encodes batches and records as FORMAT.md describes. A batch starts at a multiple of 4 KiB with a
 * 64-byte header. Records follow, aligned to 8 bytes, and zeros pad the last 4 KiB.
 *
 * <p>Stale data cannot be mistaken for a batch. The checksum is salted with the disk's random ID. A
 * batch records its own position, which never repeats, so an earlier lap or a misdirected write
 * does not match. It also records the checksum of the previous batch.
 */
final class WalFormat {
  static final int BLOCK_BYTES = 4096;
  static final int BATCH_HEADER_BYTES = 64;
  static final int RECORD_HEADER_BYTES = 40;

  /** Reads {@code PJWB} in a hex dump. */
  private static final int BATCH_MAGIC = 0x42574A50;

  private static final int RECORD_CRC_AT = 32;
  private static final int HEAD_CRC_AT = 36;
  private static final int BATCH_CRC_AT = 60;

  /**
   * A decoded batch header.
   *
   * @param checkpoint the generation of the newest durable checkpoint when the batch was written; 0
   *     in batches from releases that did not record it
   */
  record BatchHeader(
      long session,
      long sequence,
      long position,
      int length,
      int records,
      int previous,
      long checkpoint,
      int crc) {}

  private WalFormat() {}

  static int recordBytes(int headBytes, int bodyBytes) {
    return (Math.addExact(Math.addExact(RECORD_HEADER_BYTES, headBytes), bodyBytes) + 7) & ~7;
  }

  static int roundUp(int bytes) {
    return (bytes + BLOCK_BYTES - 1) & -BLOCK_BYTES;
  }

  /** Writes a record at the buffer's position. The caller ensures that it fits. */
  static void putRecord(
      ByteBuffer out, long diskId, int type, long owner, long position, byte[] head, byte[] body) {
    int at = out.position();
    int length = RECORD_HEADER_BYTES + head.length + body.length;
    out.putInt(length).putInt(type).putLong(position).putLong(owner);
    out.putInt(head.length).putInt(body.length).putInt(0).putInt(0);
    out.put(head).put(body);
    out.putInt(at + HEAD_CRC_AT, headCrc(out, diskId, at, head.length));
    out.putInt(at + RECORD_CRC_AT, crc(out, diskId, at, RECORD_CRC_AT, length));
    while ((out.position() & 7) != 0) {
      out.put((byte) 0);
    }
  }

  /** Decodes the record at an offset of the buffer. Returns null if it is invalid or misplaced. */
  static WalRecord record(ByteBuffer in, long diskId, int at, WalPosition place) {
    if (at < 0 || in.limit() - at < RECORD_HEADER_BYTES) {
      return null;
    }
    int length = in.getInt(at);
    int type = in.getInt(at + 4);
    int headBytes = in.getInt(at + 24);
    int bodyBytes = in.getInt(at + 28);
    if (length < RECORD_HEADER_BYTES
        || length > in.limit() - at
        || headBytes < 0
        || bodyBytes < 0
        || (long) headBytes + bodyBytes != length - RECORD_HEADER_BYTES
        || in.getLong(at + 8) != place.record()
        || type <= 0
        || type > 255
        || in.getInt(at + RECORD_CRC_AT) != crc(in, diskId, at, RECORD_CRC_AT, length)) {
      return null;
    }
    byte[] head = new byte[headBytes];
    byte[] body = new byte[bodyBytes];
    in.get(at + RECORD_HEADER_BYTES, head);
    in.get(at + RECORD_HEADER_BYTES + headBytes, body);
    return new WalRecord(type, in.getLong(at + 16), place, head, body, bodyBytes);
  }

  /**
   * Decodes a record of a damaged batch. Returns null if its header or head is damaged, and a
   * record with a null body if only the body is.
   */
  static WalRecord salvage(ByteBuffer in, long diskId, int at, WalPosition place) {
    WalRecord whole = record(in, diskId, at, place);
    if (whole != null || at < 0 || in.limit() - at < RECORD_HEADER_BYTES) {
      return whole;
    }
    int length = in.getInt(at);
    int headBytes = in.getInt(at + 24);
    int bodyBytes = in.getInt(at + 28);
    if (length < RECORD_HEADER_BYTES
        || length > in.limit() - at
        || headBytes < 0
        || bodyBytes < 0
        || (long) headBytes + bodyBytes != length - RECORD_HEADER_BYTES
        || in.getLong(at + 8) != place.record()
        || in.getInt(at + HEAD_CRC_AT) != headCrc(in, diskId, at, headBytes)) {
      return null;
    }
    byte[] head = new byte[headBytes];
    in.get(at + RECORD_HEADER_BYTES, head);
    byte[] body = bodyBytes == 0 ? new byte[0] : null;
    return new WalRecord(in.getInt(at + 4), in.getLong(at + 16), place, head, body, bodyBytes);
  }

  /** The checksum of the record's header, excluding its checksums, and of its head. */
  private static int headCrc(ByteBuffer in, long diskId, int at, int headBytes) {
    int header = Checksum.salted(diskId, in, at, RECORD_CRC_AT);
    return Checksum.salted(((long) header << 32) ^ diskId, in, at + RECORD_HEADER_BYTES, headBytes);
  }

  /** Writes the header of a batch whose records are in place. Returns the batch's checksum. */
  static int sealBatch(ByteBuffer out, long diskId, BatchHeader header) {
    out.putInt(0, BATCH_MAGIC).putInt(4, header.length());
    out.putLong(8, diskId).putLong(16, header.session()).putLong(24, header.sequence());
    out.putLong(32, header.position()).putInt(40, header.records()).putInt(44, header.previous());
    out.putLong(48, header.checkpoint()).putInt(56, 0);
    int crc = crc(out, diskId, 0, BATCH_CRC_AT, header.length());
    out.putInt(BATCH_CRC_AT, crc);
    return crc;
  }

  /**
   * Decodes the header at the start of the buffer, or returns null if it is not valid for the
   * position. The checksum is not verified, because the batch may be longer than the buffer.
   */
  static BatchHeader header(ByteBuffer in, long diskId, long position, int maxBytes) {
    int length = in.getInt(4);
    if (in.getInt(0) != BATCH_MAGIC
        || in.getLong(8) != diskId
        || in.getLong(32) != position
        || length < BLOCK_BYTES
        || length > maxBytes
        || length % BLOCK_BYTES != 0
        || in.getInt(40) <= 0) {
      return null;
    }
    return new BatchHeader(
        in.getLong(16),
        in.getLong(24),
        position,
        length,
        in.getInt(40),
        in.getInt(44),
        in.getLong(48),
        in.getInt(BATCH_CRC_AT));
  }

  /** The position recorded in a batch header of this disk, or -1 if there is no such header. */
  static long recordedPosition(ByteBuffer in, long diskId) {
    return in.getInt(0) == BATCH_MAGIC && in.getLong(8) == diskId ? in.getLong(32) : -1;
  }

  /** Whether the buffer holds the whole batch with a valid checksum. */
  static boolean intact(ByteBuffer in, long diskId, BatchHeader header) {
    return in.limit() >= header.length()
        && header.crc() == crc(in, diskId, 0, BATCH_CRC_AT, header.length());
  }

  /** The checksum of {@code length} bytes from {@code at}, skipping the int at {@code crcAt}. */
  private static int crc(ByteBuffer in, long diskId, int at, int crcAt, int length) {
    int head = Checksum.salted(diskId, in, at, crcAt);
    int rest = crcAt + Integer.BYTES;
    return Checksum.salted(((long) head << 32) ^ diskId, in, at + rest, length - rest);
  }
}
