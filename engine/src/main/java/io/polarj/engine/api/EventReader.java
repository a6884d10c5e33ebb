package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * Reads the events of a binary log file in order, and verifies the position and the checksum of
 * each. It holds nothing in the engine between calls. Not thread-safe.
 */
public final class EventReader {
  private static final int LENGTH_FIELD = 9;
  private static final int POSITION_FIELD = 13;

  /** See {@link Binlog#read}. */
  public interface Bytes {
    byte[] read(BinlogFile file, long offset);
  }

  private final Bytes source;
  private BinlogFile file;
  private long offset;
  private ByteBuffer buffered = ByteBuffer.allocate(0);

  public EventReader(BinlogFile file, long offset, Bytes source) {
    this.file = file;
    this.offset = offset;
    this.source = source;
  }

  public BinlogFile file() {
    return file;
  }

  /** Where the next event begins. */
  public long offset() {
    return offset;
  }

  /** Continues with a newer state of the same file. */
  public void extendTo(BinlogFile grown) {
    file = grown;
  }

  /**
   * Null at the end of the file. Throws {@code Corruption} if no event begins at the offset, and
   * {@code BinlogUnavailable} if the file has been removed.
   */
  public StoredEvent next() {
    long remaining = file.sizeBytes() - offset;
    if (remaining <= 0) {
      return null;
    }
    if (remaining < BinlogEvent.HEADER_BYTES) {
      throw noEvent();
    }
    byte[] header = new byte[BinlogEvent.HEADER_BYTES];
    fill(header, 0);
    ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
    int length = fields.getInt(LENGTH_FIELD);
    int checked = length - BinlogEvent.CHECKSUM_BYTES;
    if (length < header.length + BinlogEvent.CHECKSUM_BYTES
        || length > remaining
        || fields.getInt(POSITION_FIELD) != (int) (offset + length)) {
      throw noEvent();
    }
    byte[] event = Arrays.copyOf(header, length);
    fill(event, header.length);
    CRC32 checksum = new CRC32();
    checksum.update(event, 0, checked);
    if ((int) checksum.getValue()
        != ByteBuffer.wrap(event).order(ByteOrder.LITTLE_ENDIAN).getInt(checked)) {
      throw noEvent();
    }
    offset += length;
    return new StoredEvent(offset - length, event);
  }

  private void fill(byte[] event, int from) {
    for (int at = from; at < event.length; ) {
      if (!buffered.hasRemaining()) {
        byte[] more = source.read(file, offset + at);
        if (more == null) {
          throw removed(file);
        }
        buffered = ByteBuffer.wrap(more);
      }
      int count = Math.min(buffered.remaining(), event.length - at);
      buffered.get(event, at, count);
      at += count;
    }
  }

  /** The error for a reader whose file has expired. */
  public static EngineException removed(BinlogFile file) {
    return new EngineException.BinlogUnavailable(
        file.name()
            + " was purged while it was being read; take a new snapshot, and raise binlog.retention"
            + " or binlog.size.max");
  }

  private EngineException noEvent() {
    return new EngineException.Corruption(
        "no valid event begins at position " + offset + " of " + file.name());
  }
}
