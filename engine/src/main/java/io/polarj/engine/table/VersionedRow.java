package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.codec.KeyCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A row version with its clustered key, so that it can be changed. Immutable. */
final class VersionedRow implements ClusteredRow {
  private static final int OVERHEAD_BYTES = 112;

  private record Images(TableData table) implements ImageCodec {
    @Override
    public byte[] encode(Row row) {
      VersionedRow stored = ((ClusteredRow) row).whole();
      return ByteBuffer.allocate(Integer.BYTES + stored.key.length + stored.version.length)
          .putInt(stored.key.length)
          .put(stored.key)
          .put(stored.version)
          .array();
    }

    @Override
    public Row decode(byte[] image) {
      int keyEnd = Integer.BYTES + ByteBuffer.wrap(image).getInt();
      return new VersionedRow(
          table,
          Arrays.copyOfRange(image, Integer.BYTES, keyEnd),
          Arrays.copyOfRange(image, keyEnd, image.length));
    }
  }

  private final TableData table;
  private final byte[] key;
  private final byte[] version;
  private final Row columns;

  VersionedRow(TableData table, byte[] key, byte[] version) {
    this.table = table;
    this.key = key;
    this.version = version;
    this.columns = table.rows().row(version, Version.HEADER);
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] head() {
    return version;
  }

  @Override
  public VersionedRow whole() {
    return this;
  }

  byte[] version() {
    return version;
  }

  @Override
  public ImageCodec imageCodec() {
    return new Images(table);
  }

  @Override
  public long heapBytes() {
    return OVERHEAD_BYTES + (long) key.length + version.length;
  }

  @Override
  public int columns() {
    return columns.columns();
  }

  @Override
  public boolean isNull(int column) {
    return columns.isNull(column);
  }

  @Override
  public Object get(int column) {
    return column == columns() ? (Object) KeyCodec.rowId(key) : columns.get(column);
  }

  @Override
  public long getLong(int column) {
    return columns.getLong(column);
  }

  @Override
  public byte[] getBytes(int column) {
    return columns.getBytes(column);
  }
}
