package io.polarj.logstore.node;

import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Wire;
import io.polarj.platform.Hashes;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One write to the ring, padded to whole blocks. No block is rewritten while it is needed, so a
 * torn write cannot damage acknowledged redo.
 *
 * <pre>
 *  0 u32 crc32c of bytes 4..35      16 u64 ring offset         32 u32 length of the body
 *  4 u32 crc32c of the body         24 u64 durable LSN         36 body: a list of batches
 *  8 u64 node ID
 * </pre>
 *
 * @param offset its place in the ring. Offsets never wrap, which exposes frames of earlier laps.
 * @param bytes its padded size
 * @param durableLsn the durable LSN that the node knew when it wrote the frame
 */
record Frame(long offset, int bytes, long durableLsn, List<Batch> batches) {
  private static final int BODY_CRC_AT = 4;
  private static final int NODE_AT = 8;
  private static final int OFFSET_AT = 16;
  private static final int DURABLE_AT = 24;
  private static final int LENGTH_AT = 32;
  private static final int HEADER_BYTES = 36;

  /** The size of a frame whose batches have that encoded size. */
  static int sizeFor(int batchBytes) {
    return align(HEADER_BYTES + Integer.BYTES + batchBytes);
  }

  static int align(int bytes) {
    return Math.ceilDiv(bytes, BlockDevice.ALIGNMENT) * BlockDevice.ALIGNMENT;
  }

  long endOffset() {
    return offset + bytes;
  }

  /** Encodes the frame at the start of the buffer. {@code body} is scratch space. */
  void encode(long nodeId, MessageWriter body, ByteBuffer buffer) {
    body.reset();
    Wire.putList(body, batches, Batch::writeTo);
    buffer.putLong(NODE_AT, nodeId).putLong(OFFSET_AT, offset).putLong(DURABLE_AT, durableLsn);
    buffer.putInt(LENGTH_AT, body.length()).put(HEADER_BYTES, body.array(), 0, body.length());
    buffer.putInt(BODY_CRC_AT, checksum(buffer, HEADER_BYTES, body.length()));
    buffer.putInt(0, checksum(buffer, BODY_CRC_AT, HEADER_BYTES - BODY_CRC_AT));
  }

  /** Whether the buffer has, at that index, the header of this node's frame for the offset. */
  static boolean hasHeader(ByteBuffer buffer, int at, long nodeId, long offset) {
    return buffer.getLong(at + NODE_AT) == nodeId
        && buffer.getLong(at + OFFSET_AT) == offset
        && buffer.getInt(at) == checksum(buffer, at + BODY_CRC_AT, HEADER_BYTES - BODY_CRC_AT);
  }

  /** Returns the frame for the offset, or null if the buffer has no valid one at that index. */
  static Frame decode(ByteBuffer buffer, int at, long nodeId, long offset) {
    int length = buffer.getInt(at + LENGTH_AT);
    if (!hasHeader(buffer, at, nodeId, offset)
        || length < 0
        || length > buffer.limit() - at - HEADER_BYTES
        || buffer.getInt(at + BODY_CRC_AT) != checksum(buffer, at + HEADER_BYTES, length)) {
      return null;
    }
    byte[] body = new byte[length];
    buffer.get(at + HEADER_BYTES, body);
    List<Batch> batches = Wire.getList(new MessageReader(body), Batch::readFrom);
    return new Frame(
        offset, align(HEADER_BYTES + length), buffer.getLong(at + DURABLE_AT), batches);
  }

  static int checksum(ByteBuffer buffer, int at, int length) {
    return Hashes.crc32c(buffer.slice(at, length));
  }
}
