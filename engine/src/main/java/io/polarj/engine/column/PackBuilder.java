package io.polarj.engine.column;

import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.error.EngineException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decodes some columns of rows, which arrive in the order of their keys. Not thread-safe. */
@NullMarked
public final class PackBuilder {
  /** In place of a column's ordinal: the clustered keys. */
  static final int KEYS = -1;

  private static final long MAX_BYTES = 32 << 20;

  /** Short rows are counted only this often. */
  private static final int CHECK_INTERVAL_BYTES = 1 << 20;

  private final RowCodec codec;
  private final int[] columns;
  private final ChunkBuilder[] builders;
  private final @Nullable ChunkBuilder keys;
  private int rows;
  private long uncheckedBytes;

  PackBuilder(RowCodec codec, int[] columnsOrKeys, CountedArrays arrays) {
    this.codec = codec;
    this.columns = IntStream.of(columnsOrKeys).filter(column -> column != KEYS).toArray();
    this.builders = new ChunkBuilder[columns.length];
    Arrays.setAll(builders, _ -> new ChunkBuilder(arrays));
    this.keys = columns.length < columnsOrKeys.length ? new ChunkBuilder(arrays) : null;
  }

  /** How much of a stored row, which may be cut after its offsets, holds all the columns. */
  public int neededBytes(byte[] row, int offset) {
    int needed = 0;
    for (int column : columns) {
      needed = Math.max(needed, codec.end(row, offset, column));
    }
    requireAtMostLimit(needed);
    return needed;
  }

  public void add(byte[] key, byte[] row, int offset) {
    codec.read(row, offset, columns, builders);
    if (keys != null) {
      keys.addDistinct(key, 0, key.length);
    }
    rows++;
    uncheckedBytes += row.length;
    if (uncheckedBytes > CHECK_INTERVAL_BYTES) {
      uncheckedBytes = 0;
      requireAtMostLimit(Stream.of(builders).mapToLong(ChunkBuilder::heapBytes).sum());
    }
  }

  private static void requireAtMostLimit(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new EngineException.NotSupported("such long values in a scan by columns");
    }
  }

  int rows() {
    return rows;
  }

  /** The chunks by column. */
  Map<Integer, ColumnChunk> build() {
    Map<Integer, ColumnChunk> chunks = new LinkedHashMap<>();
    for (int i = 0; i < columns.length; i++) {
      chunks.put(columns[i], builders[i].build());
    }
    if (keys != null) {
      chunks.put(KEYS, keys.build());
    }
    return chunks;
  }
}
