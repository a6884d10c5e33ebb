package io.polarj.engine.mtr;

import io.polarj.engine.error.EngineException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Payloads of logical records that consist of little-endian u64 fields. */
public final class LogicalPayload {
  private LogicalPayload() {}

  public static byte[] of(long... fields) {
    ByteBuffer out = ByteBuffer.allocate(fields.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (long field : fields) {
      out.putLong(field);
    }
    return out.array();
  }

  /** Throws {@code Corruption} if the payload is too short. */
  public static long field(byte[] payload, int index) {
    if (payload.length < (index + 1) * Long.BYTES) {
      throw new EngineException.Corruption(
          "a logical redo record of " + payload.length + " bytes has no field " + index);
    }
    return ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN).getLong(index * Long.BYTES);
  }

  /** The tablespace of a FILE_CREATE or FILE_DROP record. */
  public static int spaceId(byte[] payload) {
    return (int) field(payload, 0);
  }

  /** The time of a DICTIONARY record in epoch milliseconds; 0 for a record of redo format 1. */
  public static long dictionaryMillis(byte[] payload) {
    return payload.length > 2 * Long.BYTES ? field(payload, 2) : 0;
  }

  /** The time of a TRX_COMMIT record in epoch milliseconds; 0 for a record of redo format 1. */
  public static long commitMillis(byte[] payload) {
    return payload.length > Long.BYTES ? field(payload, 1) : 0;
  }
}
