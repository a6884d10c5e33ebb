package io.polarj.engine.trx;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.error.EngineException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of an undo record that holds events for the binary log. Little-endian.
 *
 * <pre>
 * u64 Unix milliseconds at which the record was written
 * repeated: u8 type, u16 flags, u32 Unix seconds or 0, u32 length, body
 * </pre>
 */
public record EventRecord(long millis, List<BinlogEvent> events) {
  static final int HEADER_BYTES = Long.BYTES;
  static final int EVENT_HEADER_BYTES = 11;

  static ByteBuffer allocate(int capacity) {
    return ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN).position(HEADER_BYTES);
  }

  /** Returns the position of the event's body. */
  static int put(ByteBuffer out, BinlogEvent event) {
    out.put((byte) event.type()).putShort((short) event.flags()).putInt((int) event.epochSeconds());
    int body = out.putInt(event.body().length).position();
    out.put(event.body());
    return body;
  }

  /** Makes the event whose body begins at that position reach to the end of the record. */
  static void extend(ByteBuffer out, int body) {
    out.putInt(body - Integer.BYTES, out.position() - body);
  }

  static byte[] finish(ByteBuffer out) {
    byte[] record = new byte[out.position()];
    out.putLong(0, System.currentTimeMillis()).get(0, record);
    return record;
  }

  static EventRecord decode(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
    List<BinlogEvent> events = new ArrayList<>();
    try {
      long millis = in.getLong();
      while (in.hasRemaining()) {
        int type = Byte.toUnsignedInt(in.get());
        int flags = Short.toUnsignedInt(in.getShort());
        long seconds = Integer.toUnsignedLong(in.getInt());
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
          throw new BufferUnderflowException();
        }
        byte[] body = new byte[length];
        in.get(body);
        events.add(new BinlogEvent(type, flags, seconds, body));
      }
      return new EventRecord(millis, events);
    } catch (BufferUnderflowException e) {
      throw new EngineException.Corruption("an undo record of binary log events is truncated");
    }
  }
}
