package io.polarj.engine.table;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Tables with the same columns and indexes, which a build treats as one table. If there are
 * several, each key of the group begins with the u16 position of its table.
 */
@NullMarked
public record TableGroup(List<EngineTable> tables) {
  public int size() {
    return tables.size();
  }

  public EngineTable get(int position) {
    return tables.get(position);
  }

  /** The group's key for a key of one table. */
  public byte[] key(int position, byte[] ownKey) {
    return size() == 1
        ? ownKey
        : ByteBuffer.allocate(Character.BYTES + ownKey.length)
            .putChar((char) position)
            .put(ownKey)
            .array();
  }

  public int position(byte[] key) {
    return size() == 1 ? 0 : ByteBuffer.wrap(key).getChar();
  }

  public byte[] ownKey(byte[] key) {
    return size() == 1 ? key : Arrays.copyOfRange(key, Character.BYTES, key.length);
  }
}
