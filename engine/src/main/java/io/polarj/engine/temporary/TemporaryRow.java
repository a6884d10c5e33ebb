package io.polarj.engine.temporary;

import io.polarj.engine.api.Row;
import io.polarj.engine.codec.RowCodec;

/** An encoded row with its key in each index of its table. Immutable. */
final class TemporaryRow implements Row {
  private static final int ROW_OVERHEAD_BYTES = 128;
  private static final int KEY_OVERHEAD_BYTES = 60;

  private final long rowId;
  private final byte[][] keys;
  private final Row values;
  private final long sizeBytes;

  TemporaryRow(long rowId, byte[][] keys, RowCodec codec, Object[] row) {
    byte[] encoded = codec.encode(row, 0);
    long size = ROW_OVERHEAD_BYTES + (long) encoded.length;
    for (byte[] key : keys) {
      size += KEY_OVERHEAD_BYTES + key.length;
    }
    this.rowId = rowId;
    this.keys = keys;
    this.values = codec.row(encoded, 0);
    this.sizeBytes = size;
  }

  long rowId() {
    return rowId;
  }

  byte[] key(int index) {
    return keys[index];
  }

  long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public int columns() {
    return values.columns();
  }

  @Override
  public boolean isNull(int column) {
    return values.isNull(column);
  }

  @Override
  public Object get(int column) {
    return column == columns() ? (Object) rowId : values.get(column);
  }

  @Override
  public long getLong(int column) {
    return values.getLong(column);
  }

  @Override
  public byte[] getBytes(int column) {
    return values.getBytes(column);
  }
}
