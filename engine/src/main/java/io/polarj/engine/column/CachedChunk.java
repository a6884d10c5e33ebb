package io.polarj.engine.column;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A {@link ColumnChunk} whose bytes are outside the heap. Thread-safe. */
@NullMarked
final class CachedChunk extends Resident {
  final WatchedRange.Pack pack;
  final int column;
  final ColumnChunk.Layout layout;
  private final int length;
  private final BlockStore store;
  private boolean stored;
  private boolean evicted;

  CachedChunk(WatchedRange.Pack pack, int column, ColumnChunk chunk, BlockStore store) {
    this.pack = pack;
    this.column = column;
    this.layout = chunk.layout();
    this.length = chunk.bytes().length;
    this.store = store;
  }

  synchronized void store(ColumnChunk chunk) {
    if (!evicted) {
      store.write(blocks, chunk.bytes());
      stored = true;
    }
  }

  /** Returns a copy, so that no reader outlives the blocks. Null if they are gone or unwritten. */
  synchronized @Nullable ColumnChunk load(CountedArrays arrays) {
    if (!stored || evicted) {
      return null;
    }
    arrays.memory().reserve(length);
    return new ColumnChunk(layout, store.read(blocks, length));
  }

  /** Waits for a copy in progress. The blocks can be reused afterwards. */
  synchronized void evict() {
    evicted = true;
  }
}
