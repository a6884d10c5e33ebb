package io.polarj.engine.lsm.block;

import io.polarj.engine.codec.Varint;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Assembles one {@link Block} at a time from ascending records. Not thread-safe. */
public final class BlockBuilder {
  /** A restart entry, and three varints for lengths of keys and values below 16 KiB. */
  private static final int MAX_RECORD_OVERHEAD = Block.RESTART_BYTES + 6;

  private final ByteBuffer restarts = buffer(Block.MAX_BYTES / 4);
  private final ByteBuffer keys = buffer(Block.MAX_BYTES);
  private final List<byte[]> values = new ArrayList<>();
  private int valueBytes;
  private byte[] lastKey;

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  public int count() {
    return values.size();
  }

  public byte[] lastKey() {
    return lastKey;
  }

  private int bytes() {
    return Block.HEADER_BYTES + restarts.position() + keys.position() + valueBytes;
  }

  /** An empty block takes a record of any size. */
  public boolean fits(byte[] key, byte[] value) {
    return values.isEmpty()
        || bytes() + MAX_RECORD_OVERHEAD + key.length + value.length <= Block.MAX_BYTES;
  }

  public void add(byte[] key, byte[] value) {
    int shared = 0;
    if (count() % Block.RESTART_INTERVAL == 0) {
      restarts.putShort((short) keys.position()).putShort((short) valueBytes);
    } else {
      shared = Arrays.mismatch(lastKey, key);
    }
    Varint.put(keys, shared);
    Varint.put(keys, key.length - shared);
    Varint.put(keys, value.length);
    keys.put(key, shared, key.length - shared);
    values.add(value);
    valueBytes += value.length;
    lastKey = key;
  }

  /** Returns the block and begins the next. */
  public byte[] finish() {
    ByteBuffer block = ByteBuffer.allocate(bytes());
    block.order(ByteOrder.LITTLE_ENDIAN);
    block.putShort((short) count()).putShort((short) (bytes() - valueBytes));
    block.put(restarts.flip()).put(keys.flip());
    values.forEach(block::put);
    restarts.clear();
    keys.clear();
    values.clear();
    valueBytes = 0;
    return block.array();
  }
}
