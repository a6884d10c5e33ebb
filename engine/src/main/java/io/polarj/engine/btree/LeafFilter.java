package io.polarj.engine.btree;

import static io.polarj.engine.btree.NodeLayout.RECORD_HEADER;

import io.polarj.engine.btree.TreeSearch.Leaf;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Selects records of a secondary index by some 64-bit words of their keys. Unlike a cursor, it
 * copies only the records that it selects. The functions may run under a latch, and must not block.
 *
 * @param offset the position of the first word in a key
 * @param words a buffer that holds them, read as little-endian, during both functions
 * @param selected receives a key and its value
 */
@NullMarked
public record LeafFilter(
    int offset, long[] words, BooleanSupplier test, BiConsumer<byte[], byte[]> selected) {
  private static final int STEP_RECORDS = 256;

  /** See {@link IndexStore#filterSome}. */
  byte @Nullable [] apply(IndexCursor records) {
    for (int count = 0; records.next(); count++) {
      byte[] key = records.key();
      if (count == STEP_RECORDS) {
        return key;
      }
      ByteBuffer.wrap(key)
          .position(offset)
          .order(ByteOrder.LITTLE_ENDIAN)
          .asLongBuffer()
          .get(words);
      if (test.getAsBoolean()) {
        selected.accept(key, records.value());
      }
    }
    return null;
  }

  /** Filters the first leaf of a range that has both bounds. */
  byte @Nullable [] apply(TreeContext tree, TreeSearch search, KeyBounds range, ScanAhead ahead) {
    return tree.mtrs()
        .read(mtr -> {
          Leaf leaf = search.leafFrom(mtr, range.low(), Latch.SHARED, ahead.prefetch);
          PageRef page = leaf.page();
          boolean last =
              leaf.high() == null || Arrays.compareUnsigned(leaf.high(), range.high()) >= 0;
          int end = last ? NodeSearch.lowerBound(page, range.high()) : NodeLayout.count(page);
          for (int slot = NodeSearch.lowerBound(page, range.low()); slot < end; slot++) {
            int record = NodeLayout.record(page, slot);
            if (NodeLayout.keyLength(page, record) < offset + Long.BYTES * words.length) {
              throw new EngineException.Corruption(
                  "page " + PageId.toString(page.pageId()) + ": slot " + slot + " has a short key");
            }
            for (int i = 0; i < words.length; i++) {
              words[i] = page.getLong(record + RECORD_HEADER + offset + Long.BYTES * i);
            }
            if (test.getAsBoolean()) {
              selected.accept(NodeLayout.key(page, slot), NodeLayout.storedValue(page, slot));
            }
          }
          return last ? null : leaf.high();
        });
  }
}
