package io.polarj.engine.column;

import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.schema.TableDef;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One version of a table's definition, as the {@link ColumnCache} knows it. Thread-safe. */
@NullMarked
public final class CachedTable {
  final TableDef def;
  final RowCodec codec;

  /** Disjoint ranges by their lowest keys. They change under the cache's lock. */
  final NavigableMap<byte[], WatchedRange> ranges =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

  /** By column, the cache's clock at the latest scan. The last element is for any scan. */
  private final long[] lastScans;

  public CachedTable(TableDef def, RowCodec codec) {
    this.def = def;
    this.codec = codec;
    this.lastScans = new long[codec.columns() + 1];
  }

  @Nullable WatchedRange rangeOf(byte[] key) {
    Map.Entry<byte[], WatchedRange> floor = ranges.floorEntry(key);
    return floor != null && floor.getValue().bounds.contains(key) ? floor.getValue() : null;
  }

  /** Records a scan. Returns the time since which all its columns have been read, or 0. */
  synchronized long scanned(int[] columns, long now) {
    long previous = lastScans[codec.columns()];
    lastScans[codec.columns()] = now;
    for (int column : columns) {
      previous = Math.min(previous, lastScans[column]);
      lastScans[column] = now;
    }
    return previous;
  }
}
