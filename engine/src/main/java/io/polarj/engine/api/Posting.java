package io.polarj.engine.api;

import java.util.Objects;

/**
 * An entry of a FULLTEXT index: a row contains a word {@code frequency} times. As a {@link Row}, it
 * has the row's key and the frequency as its two columns.
 */
public record Posting(EncodedKey rowKey, int frequency) implements Row {
  @Override
  public int columns() {
    return 2;
  }

  @Override
  public boolean isNull(int column) {
    return false;
  }

  @Override
  public Object get(int column) {
    return Objects.checkIndex(column, columns()) == 0 ? rowKey.bytes() : Long.valueOf(frequency);
  }

  @Override
  public long getLong(int column) {
    return (Long) get(column);
  }

  @Override
  public byte[] getBytes(int column) {
    return (byte[]) get(column);
  }
}
