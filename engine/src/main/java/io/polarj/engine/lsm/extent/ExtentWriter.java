package io.polarj.engine.lsm.extent;

import io.polarj.engine.lsm.block.Block;
import io.polarj.engine.lsm.block.BlockBuilder;
import io.polarj.engine.lsm.block.BlockCompression;
import io.polarj.engine.lsm.block.BloomFilter;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.RecordFormat;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.page.PageLayout;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Turns ascending records into extents. One extent at a time is assembled in the heap. The written
 * ones belong to the writer until {@link #commit} hands them to the manifest. Not thread-safe.
 */
public final class ExtentWriter {
  /** Keeps the Bloom filter of well compressed records small. */
  private static final int MAX_RECORDS = 1 << 19;

  /** The most that one more block of ordinary size adds, with its index entry and its filter. */
  private static final int MAX_BLOCK_GROWTH = Block.MAX_BYTES * 3 / 2;

  private final ExtentStore store;
  private final Predicate<byte[]> clearHeader;
  private final BlockCompression compression;
  private final int maxBytes;
  private final boolean filtered;
  private final boolean cold;
  private final long run;
  private final BlockBuilder block = new BlockBuilder();
  private final List<Extent> written = new ArrayList<>();

  /** The extent that is being assembled, or null. */
  private Draft draft;

  private static final class Draft {
    final byte[] firstKey;
    final ByteArrayOutputStream blocks = new ByteArrayOutputStream();
    final ExtentIndex.Builder index = new ExtentIndex.Builder();
    final IntStream.Builder hashes = IntStream.builder();
    int records;
    int tombstones;
    int withHeaders;
    long rawBytes;

    Draft(byte[] firstKey) {
      this.firstKey = firstKey;
    }
  }

  public ExtentWriter(
      ExtentStore store,
      RecordFormat format,
      LongPredicate seenByAll,
      int extentBytes,
      boolean lastLevel,
      long run) {
    this.store = store;
    this.clearHeader = value -> format.headers().clear(value, seenByAll);
    this.compression = new BlockCompression(format.fixedBytes());
    this.maxBytes = extentBytes / PageLayout.PAGE_BYTES * ExtentPages.PAGE_DATA;
    this.filtered = format.lookups() || !lastLevel;
    this.cold = format.cold() && lastLevel;
    this.run = run;
  }

  /** May clear the header of {@code value}. */
  public void add(byte[] key, byte[] value) {
    if (!block.fits(key, value)) {
      finishBlock();
      if (draft.records >= MAX_RECORDS
          || draftBytes() + Math.max(MAX_BLOCK_GROWTH, 2L * key.length + value.length) > maxBytes) {
        cut();
      }
    }
    if (draft == null) {
      draft = new Draft(key);
    }
    if (Tombstone.is(value)) {
      draft.tombstones++;
    } else if (!clearHeader.test(value)) {
      draft.withHeaders++;
    }
    if (filtered) {
      draft.hashes.add(BloomFilter.hash(key));
    }
    draft.records++;
    draft.rawBytes += key.length + value.length;
    block.add(key, value);
  }

  private long draftBytes() {
    return (long) draft.blocks.size()
        + draft.index.bytes()
        + (filtered ? BloomFilter.bytesFor(draft.records) : 0);
  }

  private void finishBlock() {
    store.checkNotCancelled();
    int records = block.count();
    byte[] compressed = compression.compress(block.finish());
    draft.blocks.writeBytes(compressed);
    draft.index.addBlock(compressed.length, records, block.lastKey());
  }

  /** Whether there are records that no extent has yet. */
  public boolean hasDraft() {
    return draft != null;
  }

  /** Ends the current extent, if there is one. */
  public void cut() {
    if (draft == null) {
      return;
    }
    if (block.count() > 0) {
      finishBlock();
    }
    byte[] index =
        draft.index.encode(
            filtered ? BloomFilter.of(draft.hashes.build().toArray()) : BloomFilter.NONE);
    byte[] object = cold ? store.upload(this, draft.blocks.toByteArray()) : new byte[0];
    ExtentInfo info =
        new ExtentInfo(
            run,
            draft.records,
            draft.tombstones,
            draft.withHeaders,
            draft.rawBytes,
            draft.blocks.size(),
            index.length,
            draft.firstKey,
            block.lastKey(),
            object);
    draft.blocks.writeBytes(index);
    written.add(store.store(info, cold ? index : draft.blocks.toByteArray()));
    draft = null;
  }

  boolean hasExtents() {
    return !written.isEmpty();
  }

  /** Passes the complete extents to an action that lists them in the manifest. */
  public void commit(Consumer<List<Extent>> action) {
    action.accept(List.copyOf(written));
    written.clear();
    store.endUploads(this);
  }

  /** Runs work with this writer. If it fails, the extents that were not committed are freed. */
  public void discardingOnFailure(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      store.discard(written, e);
      written.clear();
      store.endUploads(this);
      throw e;
    }
  }
}
