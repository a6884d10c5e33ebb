package io.polarj.engine.redo;

import io.polarj.engine.error.EngineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The redo of one mini-transaction, which is applied atomically (E3).
 *
 * @param startLsn the LSN of its first byte
 * @param endLsn the LSN after its last byte, and the new LSN of the pages that it changes
 * @param bytes the group, including its header
 */
public record RedoGroup(long startLsn, long endLsn, byte[] bytes) {

  /** Receives the sections of a group in order. It must not modify {@code bytes}. */
  public interface Visitor {
    void page(long pageId, byte[] bytes, int offset, int length);

    void logical(int type, byte[] payload);

    void structureChange(long indexId);
  }

  static int crc(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, RedoFormat.GROUP_HEADER, length - RedoFormat.GROUP_HEADER);
    crc.update(length);
    crc.update(length >>> 8);
    crc.update(length >>> 16);
    crc.update(length >>> 24);
    return (int) crc.getValue();
  }

  /** Fills in the header of a group whose sections are complete and padded. */
  public static void seal(byte[] bytes, int length) {
    if (length > RedoFormat.MAX_GROUP_BYTES) {
      throw new IllegalStateException(
          "a mini-transaction has "
              + length
              + " bytes of redo; the limit is "
              + RedoFormat.MAX_GROUP_BYTES);
    }
    ByteBuffer.wrap(bytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(0, length)
        .putInt(4, crc(bytes, length));
  }

  /** Splits and verifies consecutive groups that begin at an LSN. Throws {@code Corruption}. */
  public static List<RedoGroup> split(long startLsn, byte[] bytes) {
    List<RedoGroup> groups = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long position = RedoFormat.position(startLsn);
    for (int at = 0; at < bytes.length; ) {
      long lsn = RedoFormat.lsn(position + at);
      int left = bytes.length - at;
      int length = left < RedoFormat.GROUP_HEADER ? 0 : in.getInt(at);
      if (length <= RedoFormat.GROUP_HEADER
          || length > Math.min(left, RedoFormat.MAX_GROUP_BYTES)
          || length % 8 != 0) {
        throw new EngineException.Corruption(
            "the redo group at LSN " + lsn + " has an invalid length");
      }
      byte[] group = Arrays.copyOfRange(bytes, at, at + length);
      if (crc(group, length) != in.getInt(at + 4)) {
        throw new EngineException.Corruption(
            "the redo group at LSN " + lsn + " has a wrong checksum");
      }
      at += length;
      groups.add(new RedoGroup(lsn, RedoFormat.lsn(position + at), group));
    }
    return groups;
  }

  /** Visits the sections. Throws {@code Corruption} if the group is malformed. */
  public void visit(Visitor visitor) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int at = RedoFormat.GROUP_HEADER;
    while (at + RedoFormat.SECTION_HEADER <= bytes.length) {
      int kind = in.getInt(at);
      int length = in.getInt(at + 4);
      int body = at + RedoFormat.SECTION_HEADER;
      if (kind == 0) {
        return; // Padding.
      }
      if (length < minimum(kind) || length > bytes.length - body) {
        throw new EngineException.Corruption(
            "redo group at LSN %d: section of kind %d and %d bytes"
                .formatted(startLsn, kind, length));
      }
      switch (kind) {
        case RedoFormat.PAGE_SECTION -> visitor.page(in.getLong(body), bytes, body + 8, length - 8);
        case RedoFormat.LOGICAL_SECTION -> {
          byte[] payload = new byte[length - 4];
          in.get(body + 4, payload);
          visitor.logical(in.getInt(body), payload);
        }
        default -> visitor.structureChange(in.getLong(body));
      }
      at = body + length;
    }
  }

  private static int minimum(int kind) {
    return switch (kind) {
      case RedoFormat.PAGE_SECTION, RedoFormat.STRUCTURE_SECTION -> 8;
      case RedoFormat.LOGICAL_SECTION -> 4;
      default -> Integer.MAX_VALUE;
    };
  }
}
