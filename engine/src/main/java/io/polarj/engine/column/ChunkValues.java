package io.polarj.engine.column;

import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.codec.RowCodec;
import org.jspecify.annotations.NullMarked;

/** A chunk, with the codec of its dictionary's entries. */
@NullMarked
record ChunkValues(ColumnChunk chunk, RowCodec codec, int column) implements ColumnValues {
  @Override
  public void read(int from, int count, long[] target, int targetOffset) {
    chunk.read(from, count, target, targetOffset);
  }

  @Override
  public long number(int row) {
    return chunk.number(row);
  }

  @Override
  public Object value(long position) {
    int entry = (int) position;
    return codec.value(column, chunk.bytes(), chunk.start(entry), chunk.start(entry + 1));
  }

  @Override
  public long heapBytes() {
    return chunk.bytes().length;
  }
}
