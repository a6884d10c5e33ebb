package io.polarj.engine.column;

import io.polarj.engine.api.ColumnScan;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.trx.RowChangeListener;
import io.polarj.engine.trx.Transactions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A node's cache of decoded columns. It is not stored, and begins empty. Thread-safe.
 *
 * <p>A scan may evict only what has not been used since the previous scan of its own columns. A
 * single scan therefore evicts nothing, and repeated scans of more than the cache holds keep
 * hitting the part that fits.
 */
@NullMarked
public final class ColumnCache implements RowChangeListener, AutoCloseable {
  /** The heap for the changed keys of all ranges. */
  private static final long MAX_CHANGE_BYTES = 16 << 20;

  private final Transactions transactions;
  private final BlockStore store;

  /** The tables that have ranges, by id. */
  private final Map<Long, CachedTable> watched = new ConcurrentHashMap<>();

  /** In the order of their last use. */
  private final LinkedHashSet<Resident> residents = new LinkedHashSet<>();

  private final AtomicLong changeBytes = new AtomicLong();
  final LongAdder hits = new LongAdder();
  final LongAdder misses = new LongAdder();
  final LongAdder pruned = new LongAdder();
  final LongAdder changedRows = new LongAdder();
  private long evictions;

  /** Counts the scans. */
  private long clock;

  private boolean closed;

  public ColumnCache(long bytes, Transactions transactions) {
    this.transactions = transactions;
    this.store = new BlockStore(bytes);
  }

  /** {@code bounds} are disjoint and ascend. The scan can also return rows outside of them. */
  public ColumnScan scan(
      CachedTable table, SnapshotRows rows, List<KeyBounds> bounds, int[] columns) {
    return new PackScan(
        table, bounds, new PartReader(this, table, rows, columns, begin(table, columns)));
  }

  private synchronized long begin(CachedTable table, int[] columns) {
    return table.scanned(columns, ++clock);
  }

  @Override
  public boolean isListening() {
    return !watched.isEmpty();
  }

  @Override
  public void changes(long tableId, byte[] key, long writer) {
    CachedTable table = watched.isEmpty() ? null : watched.get(tableId);
    WatchedRange range = table == null ? null : table.rangeOf(key);
    if (range != null && !range.changed(key, writer, transactions.table())) {
      remove(range);
    }
    if (range != null && changeBytes.get() > MAX_CHANGE_BYTES) {
      evictChangedRanges();
    }
  }

  /**
   * Frees an eighth of the changes' heap, so that few writes pay for this search. Of the ranges
   * with at least the average share, it evicts those that were least recently read.
   */
  private synchronized void evictChangedRanges() {
    if (changeBytes.get() <= MAX_CHANGE_BYTES) {
      return;
    }
    List<WatchedRange> changed = new ArrayList<>();
    for (Resident resident : residents) {
      if (resident instanceof WatchedRange range && range.changeBytes() > 0) {
        changed.add(range);
      }
    }
    long average = MAX_CHANGE_BYTES / Math.max(1, changed.size());
    for (WatchedRange range : changed) {
      if (changeBytes.get() > MAX_CHANGE_BYTES / 8 * 7 && range.changeBytes() >= average) {
        evictions++;
        remove(range);
      }
    }
  }

  @Override
  public synchronized void changesUnknownRows() {
    List.copyOf(residents).forEach(this::remove);
  }

  /**
   * Begins to watch a range. Returns null if there is no space, or if it overlaps another.
   *
   * @param unusedSince residents may be evicted if their last use precedes this time
   */
  @Nullable WatchedRange watch(CachedTable table, KeyBounds bounds, long unusedSince) {
    WatchedRange range = new WatchedRange(table, bounds, changeBytes);
    synchronized (this) {
      CachedTable other = watched.get(table.def.id());
      if (other != null && other != table && other.def.version() < table.def.version()) {
        drop(table.def.id());
      }
      byte[] following = table.ranges.higherKey(bounds.low());
      if (watched.getOrDefault(table.def.id(), table) != table
          || table.rangeOf(bounds.low()) != null
          || (following != null && bounds.contains(following))
          || !admit(range, 0, unusedSince)) {
        return null;
      }
      table.ranges.put(bounds.low(), range);
      watched.put(table.def.id(), table);
    }
    range.watchedSince(transactions.betweenEnds(view -> view));
    return range;
  }

  /** Replaces a range's pack by one without columns. Null if the range refuses the reader. */
  synchronized WatchedRange.@Nullable Pack replacePack(
      WatchedRange range, SnapshotRows reader, int rows) {
    if (!range.accepts(reader)) {
      return null;
    }
    removeChunks(range);
    return range.replacePack(reader, rows);
  }

  /** Adds a column to a pack, unless that has been replaced. Returns false if there is no space. */
  boolean add(
      WatchedRange range, WatchedRange.Pack pack, int column, ColumnChunk chunk, long unusedSince) {
    CachedChunk cached = new CachedChunk(pack, column, chunk, store);
    synchronized (this) {
      if (range.pack() != pack || pack.chunks().containsKey(column)) {
        return true;
      }
      touch(range);
      if (!admit(cached, chunk.bytes().length, unusedSince)) {
        return false;
      }
      pack.chunks().put(column, cached);
    }
    cached.store(chunk);
    return true;
  }

  private boolean admit(Resident resident, int bytes, long unusedSince) {
    int blocks = BlockStore.blocksFor(bytes);
    while (store.free() < blocks
        && !residents.isEmpty()
        && residents.getFirst().lastUse < unusedSince) {
      evictions++;
      remove(residents.getFirst());
    }
    if (closed || store.free() < blocks) {
      return false;
    }
    resident.blocks = store.allocate(blocks);
    resident.lastUse = clock;
    residents.add(resident);
    return true;
  }

  /**
   * The keys count as used, since the first change needs them. The range comes last, so that it is
   * evicted after its columns.
   */
  synchronized void used(WatchedRange range, Collection<CachedChunk> chunks) {
    chunks.forEach(this::touch);
    WatchedRange.Pack pack = range.pack();
    CachedChunk keys = pack == null ? null : pack.chunks().get(PackBuilder.KEYS);
    if (keys != null) {
      touch(keys);
    }
    touch(range);
  }

  private void touch(Resident resident) {
    if (residents.contains(resident)) {
      resident.lastUse = clock;
      residents.addLast(resident);
    }
  }

  synchronized void remove(Resident resident) {
    if (!residents.remove(resident)) {
      return;
    }
    switch (resident) {
      case CachedChunk chunk -> {
        chunk.pack.chunks().remove(chunk.column);
        chunk.evict();
      }
      case WatchedRange range -> {
        removeChunks(range);
        range.end();
        range.table.ranges.remove(range.bounds.low());
        if (range.table.ranges.isEmpty()) {
          watched.remove(range.table.def.id());
        }
      }
    }
    store.release(resident.blocks);
  }

  private void removeChunks(WatchedRange range) {
    WatchedRange.Pack pack = range.pack();
    if (pack != null) {
      List.copyOf(pack.chunks().values()).forEach(this::remove);
    }
  }

  /** Releases the columns of a dropped or altered table. */
  public synchronized void drop(long tableId) {
    CachedTable table = watched.get(tableId);
    if (table != null) {
      List.copyOf(table.ranges.values()).forEach(this::remove);
    }
  }

  /** Evicts the residents that have a block beyond the new size. */
  public synchronized void resize(long bytes) {
    int capacity = BlockStore.capacityFor(bytes);
    if (closed || capacity == store.capacity()) {
      return;
    }
    for (Resident resident : List.copyOf(residents)) {
      if (Arrays.stream(resident.blocks).anyMatch(block -> block >= capacity)) {
        remove(resident);
      }
    }
    store.resize(capacity);
  }

  public long capacityBytes() {
    return (long) store.capacity() * BlockStore.BLOCK_BYTES;
  }

  /** The status variables. Hits and misses count the parts of scans. */
  public synchronized Map<String, Long> counters() {
    return Map.of(
        "Polarj_column_cache_size", capacityBytes(),
        "Polarj_column_cache_bytes", capacityBytes() - (long) store.free() * BlockStore.BLOCK_BYTES,
        "Polarj_column_cache_hits", hits.sum(),
        "Polarj_column_cache_misses", misses.sum(),
        "Polarj_column_cache_pruned", pruned.sum(),
        "Polarj_column_cache_changed_rows", changedRows.sum(),
        "Polarj_column_cache_evictions", evictions);
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      changesUnknownRows();
      store.close();
    }
  }
}
