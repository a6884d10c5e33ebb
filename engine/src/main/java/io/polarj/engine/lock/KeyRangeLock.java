package io.polarj.engine.lock;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Explicit row locks identified by keys instead of page slots, so that they can be stored. The
 * {@link LockBits} apply to every record from {@code first} to {@code last}, inclusive. An empty
 * {@code last} means the end of the index.
 */
public record KeyRangeLock(long tableId, long indexId, int bits, byte[] first, byte[] last) {
  public void writeTo(DataOutput out) throws IOException {
    out.writeLong(tableId);
    out.writeLong(indexId);
    out.writeByte(bits);
    out.writeShort(first.length);
    out.write(first);
    out.writeShort(last.length);
    out.write(last);
  }

  public static KeyRangeLock readFrom(DataInput in) throws IOException {
    return new KeyRangeLock(in.readLong(), in.readLong(), in.readByte(), readKey(in), readKey(in));
  }

  private static byte[] readKey(DataInput in) throws IOException {
    byte[] key = new byte[in.readUnsignedShort()];
    in.readFully(key);
    return key;
  }
}
