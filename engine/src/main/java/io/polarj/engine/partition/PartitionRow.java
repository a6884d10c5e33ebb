package io.polarj.engine.partition;

import io.polarj.engine.api.Row;

/** A row with the leaf that stores it. The leaf is part of its row id, which makes that unique. */
record PartitionRow(int leaf, Row stored) implements Row {
  private static final int LEAF_SHIFT = 48;
  private static final int OVERHEAD_BYTES = 24;

  private record Images(int leaf, ImageCodec stored) implements ImageCodec {
    @Override
    public byte[] encode(Row row) {
      return stored.encode(((PartitionRow) row).stored);
    }

    @Override
    public Row decode(byte[] image) {
      return new PartitionRow(leaf, stored.decode(image));
    }
  }

  /** Returns null for null. */
  static Row of(int leaf, Row stored) {
    return stored == null ? null : new PartitionRow(leaf, stored);
  }

  static int leafOf(long rowId) {
    return (int) (rowId >>> LEAF_SHIFT);
  }

  static long idInLeaf(long rowId) {
    return rowId & ((1L << LEAF_SHIFT) - 1);
  }

  @Override
  public int columns() {
    return stored.columns();
  }

  @Override
  public boolean isNull(int column) {
    return stored.isNull(column);
  }

  @Override
  public Object get(int column) {
    Object value = stored.get(column);
    return column == columns() ? (Object) (((long) leaf << LEAF_SHIFT) | (Long) value) : value;
  }

  @Override
  public long getLong(int column) {
    return stored.getLong(column);
  }

  @Override
  public byte[] getBytes(int column) {
    return stored.getBytes(column);
  }

  @Override
  public ImageCodec imageCodec() {
    ImageCodec codec = stored.imageCodec();
    return codec == null ? null : new Images(leaf, codec);
  }

  @Override
  public long heapBytes() {
    return OVERHEAD_BYTES + stored.heapBytes();
  }
}
