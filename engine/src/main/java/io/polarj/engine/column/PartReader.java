package io.polarj.engine.column;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.Invariant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the parts of one scan, from the cache where it can, and fills the cache. Thread-safe. */
@NullMarked
final class PartReader {
  /**
   * A range that has grown beyond this many rows, or has none, is divided anew by the next scan.
   */
  private static final int MAX_PACK_ROWS = 1 << 18;

  private final ColumnCache cache;
  private final CachedTable table;
  private final SnapshotRows rows;
  private final int[] columns;
  private final long previousScan;

  /** Set when the cache has no space for this scan, which then stops preparing packs. */
  private volatile boolean refused;

  PartReader(
      ColumnCache cache, CachedTable table, SnapshotRows rows, int[] columns, long previousScan) {
    this.cache = cache;
    this.table = table;
    this.rows = rows;
    this.columns = columns;
    this.previousScan = previousScan;
  }

  byte @Nullable [] boundaryAbove(byte[] key) {
    return rows.boundaryAbove(key);
  }

  @Nullable WatchedRange watch(KeyBounds bounds) {
    return refused ? null : cache.watch(table, bounds, previousScan);
  }

  RowCursor cursor(KeyBounds bounds) {
    return rows.cursor(bounds);
  }

  ColumnScan.Rows readUncached(KeyBounds bounds, CountedArrays arrays) {
    PackBuilder decoded = decode(bounds, columns, arrays);
    return miss(decoded.rows(), decoded.build());
  }

  boolean wasRefused(WatchedRange range) {
    return range.wasRefused(columns);
  }

  ColumnScan.Rows read(WatchedRange range, ColumnScan.Pruning pruning, CountedArrays arrays) {
    try {
      return readCached(range, pruning, arrays);
    } catch (EngineException.NotSupported e) {
      range.refused(columns);
      throw e;
    }
  }

  private ColumnScan.Rows readCached(
      WatchedRange range, ColumnScan.Pruning pruning, CountedArrays arrays) {
    WatchedRange.Contents contents = range.contentsFor(rows);
    if (contents == null) {
      return replace(range, arrays);
    }
    WatchedRange.Pack pack = contents.pack();
    List<byte[]> changed = contents.changedKeys();
    if (!changed.isEmpty() && range.isWorthReplacing(contents) && range.accepts(rows)) {
      return replace(range, arrays);
    }
    if (isExcluded(range, pack, pruning)) {
      cache.pruned.increment();
      Patch patch = new Patch(table, rows, columns, changed, arrays);
      return hit(patch.rows(), patch::alone, changed);
    }
    Map<Integer, ColumnChunk> chunks =
        load(range, pack, changed.isEmpty() ? columns : withKeys(), arrays);
    if (changed.isEmpty()) {
      return chunks.size() == columns.length
          ? hit(pack.rows(), column -> values(column, chunks), changed)
          : extend(range, pack, chunks, arrays);
    }
    ColumnChunk keys = chunks.get(PackBuilder.KEYS);
    if (keys == null || chunks.size() <= columns.length) {
      return replace(range, arrays);
    }
    Patch.Merge merge = new Patch(table, rows, columns, changed, arrays).over(keys);
    return hit(merge.rows(), column -> merge.values(column, chunk(column, chunks)), changed);
  }

  private int[] withKeys() {
    return IntStream.concat(IntStream.of(columns), IntStream.of(PackBuilder.KEYS)).toArray();
  }

  private boolean isExcluded(
      WatchedRange range, WatchedRange.Pack pack, ColumnScan.Pruning pruning) {
    for (int position = 0; position < columns.length; position++) {
      CachedChunk chunk = pack.chunks().get(columns[position]);
      if (chunk != null && pruning.excludes(position, chunk.layout.min(), chunk.layout.max())) {
        cache.used(range, List.of(chunk));
        return true;
      }
    }
    return false;
  }

  /** Those of the columns that the pack has. */
  private Map<Integer, ColumnChunk> load(
      WatchedRange range, WatchedRange.Pack pack, int[] wanted, CountedArrays arrays) {
    Map<Integer, ColumnChunk> chunks = new HashMap<>();
    List<CachedChunk> used = new ArrayList<>();
    for (int column : wanted) {
      CachedChunk cached = pack.chunks().get(column);
      ColumnChunk chunk = cached == null ? null : cached.load(arrays);
      if (cached != null && chunk != null) {
        chunks.put(column, chunk);
        used.add(cached);
      }
    }
    cache.used(range, used);
    return chunks;
  }

  /** Decodes the missing columns of a pack that has exactly the reader's rows. */
  private ColumnScan.Rows extend(
      WatchedRange range,
      WatchedRange.Pack pack,
      Map<Integer, ColumnChunk> chunks,
      CountedArrays arrays) {
    if (rows.transaction().readsUncommitted()) {
      return readUncached(
          range.bounds, arrays); // Such a reader sees the changes that begin meanwhile.
    }
    int[] missing = IntStream.of(columns).filter(column -> !chunks.containsKey(column)).toArray();
    PackBuilder decoded = decode(range.bounds, missing, arrays);
    if (decoded.rows() != pack.rows()) {
      cache.changesUnknownRows(); // The cause may have left other packs stale too.
      throw Invariant.violation("ColumnCache", "a pack missed a change, so the cache was emptied");
    }
    Map<Integer, ColumnChunk> added = decoded.build();
    add(range, pack, added);
    chunks.putAll(added);
    return miss(pack.rows(), chunks);
  }

  /** Decodes the range, with the columns that other scans have cached, as its new pack. */
  private ColumnScan.Rows replace(WatchedRange range, CountedArrays arrays) {
    Set<Integer> wanted = new LinkedHashSet<>(range.cachedColumns());
    if (!range.accepts(rows) || (refused && wanted.isEmpty())) {
      cache.used(range, List.of());
      return readUncached(range.bounds, arrays);
    }
    IntStream.of(withKeys()).forEach(wanted::add);
    PackBuilder decoded = decode(range.bounds, wanted.stream().mapToInt(c -> c).toArray(), arrays);
    Map<Integer, ColumnChunk> chunks = decoded.build();
    if (decoded.rows() == 0 || decoded.rows() > MAX_PACK_ROWS) {
      cache.remove(range);
    }
    WatchedRange.Pack pack = cache.replacePack(range, rows, decoded.rows());
    if (pack != null) {
      add(range, pack, chunks);
    }
    return miss(decoded.rows(), chunks);
  }

  private void add(WatchedRange range, WatchedRange.Pack pack, Map<Integer, ColumnChunk> chunks) {
    chunks.forEach((column, chunk) -> {
      if (!cache.add(range, pack, column, chunk, previousScan)) {
        refused = true;
      }
    });
  }

  private PackBuilder decode(KeyBounds bounds, int[] wanted, CountedArrays arrays) {
    PackBuilder builder = new PackBuilder(table.codec, wanted, arrays);
    rows.scan(bounds, builder);
    return builder;
  }

  private static ColumnChunk chunk(int column, Map<Integer, ColumnChunk> chunks) {
    return Objects.requireNonNull(chunks.get(column));
  }

  private ColumnValues values(int column, Map<Integer, ColumnChunk> chunks) {
    return new ChunkValues(chunk(column, chunks), table.codec, column);
  }

  private ColumnScan.Rows hit(int count, IntFunction<ColumnValues> values, List<byte[]> changed) {
    cache.hits.increment();
    cache.changedRows.add(changed.size());
    return result(count, values);
  }

  private ColumnScan.Rows miss(int count, Map<Integer, ColumnChunk> chunks) {
    cache.misses.increment();
    return result(count, column -> values(column, chunks));
  }

  private ColumnScan.Rows result(int count, IntFunction<ColumnValues> values) {
    rows.returned(count);
    return new ColumnScan.Rows(count, IntStream.of(columns).mapToObj(values).toList());
  }
}
