package io.polarj.engine.lsm.extent;

import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Block;
import io.polarj.engine.lsm.block.BlockCompression;
import io.polarj.engine.lsm.block.BlockPrefix;
import io.polarj.engine.lsm.block.BlockSource;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.IndexCache;
import java.nio.BufferUnderflowException;
import java.util.stream.IntStream;

/**
 * An immutable, sorted range of records: compressed blocks and their {@link ExtentIndex}. The index
 * is loaded on first use and kept in the {@link IndexCache}. Thread-safe.
 */
public final class Extent {
  private final TreeLocation tree;
  private final long id;
  private final ExtentInfo info;
  private final int[] pageNos;
  private final ExtentPages pages;
  private final BlockSource blocks;
  private final long firstCacheKey;
  private final IndexCache.Slot index = new IndexCache.Slot();

  public Extent(TreeLocation tree, long id, ExtentInfo info, int[] pageNos) {
    this.tree = tree;
    this.id = id;
    this.info = info;
    this.pageNos = pageNos;
    this.pages = new ExtentPages(tree, id, pageNos);
    this.blocks = info.isCold() ? tree.cold().blocks(info.object()) : pages;
    this.firstCacheKey = tree.cache().reserveKeys(info.records());
  }

  public long id() {
    return id;
  }

  public ExtentInfo info() {
    return info;
  }

  public int[] pageNos() {
    return pageNos;
  }

  public byte[] firstKey() {
    return info.firstKey();
  }

  public byte[] lastKey() {
    return info.lastKey();
  }

  public ExtentIndex index() {
    ExtentIndex loaded = index.get();
    if (loaded == null) {
      loaded = readIndex();
      tree.indexes().put(index, loaded);
    }
    return loaded;
  }

  private ExtentIndex readIndex() {
    try {
      return new ExtentIndex(pages.read(info.isCold() ? 0 : info.blockBytes(), info.indexBytes()));
    } catch (BufferUnderflowException e) {
      throw tree.corrupt("the block index of extent " + id + " is malformed");
    }
  }

  /** The value or tombstone of a key within the extent's range, or null. */
  byte[] get(byte[] key, int hash, int valueBytes) {
    ExtentIndex known = index();
    if (!known.filter().mayContain(hash)) {
      return null;
    }
    int block = known.blockFrom(key);
    return tree.cache().search(firstCacheKey + block, key, () -> readBlock(block, valueBytes));
  }

  /** The number of records below a key in the extent's range. For cold blocks it is a guess. */
  int recordsBelow(byte[] key) {
    int block = index().blockFrom(key);
    if (info.isCold()) {
      return (index().recordsBefore(block) + index().recordsBefore(block + 1)) / 2;
    }
    return index().recordsBefore(block) + cachedBlock(block, 0).lowerBound(key);
  }

  /** A long value may be cut after {@code valueBytes}. */
  Block cachedBlock(int block, int valueBytes) {
    return new Block(tree.cache().copy(firstCacheKey + block, () -> readBlock(block, valueBytes)));
  }

  /** Reads and decompresses a block, past the cache. */
  public byte[] readBlock(int block) {
    return readBlock(block, IndexStore.WHOLE);
  }

  private byte[] readBlock(int block, int valueBytes) {
    int offset = index().offset(block);
    int length = index().offset(block + 1) - offset;
    try {
      return cuts(block, valueBytes)
          ? BlockPrefix.read(blocks, offset, length, valueBytes)
          : BlockCompression.decompress(blocks.read(offset, length));
    } catch (IllegalArgumentException e) {
      throw tree.corrupt("block " + block + " of extent " + id + " is damaged: " + e.getMessage());
    }
  }

  /** A long record has a block of its own. A cold block is read with a single request. */
  private boolean cuts(int block, int valueBytes) {
    return valueBytes <= BlockPrefix.MAX_VALUE_BYTES
        && blocks.isLocal()
        && index().recordsBefore(block + 1) - index().recordsBefore(block) == 1;
  }

  /** Whether a scan of the range, which meets this extent, needs no request to the cold store. */
  boolean isLocal(KeyBounds range) {
    if (blocks.isLocal()) {
      return true;
    }
    int last = index().blocks() - 1;
    return IntStream.rangeClosed(
            index().blockFrom(range.low()),
            range.high() == null ? last : Math.min(last, index().blockFrom(range.high())))
        .allMatch(block -> tree.cache().contains(firstCacheKey + block));
  }

  /** Starts to load the blocks from {@code first} to {@code last}, unless they are cached. */
  void prefetch(int first, int last, int valueBytes) {
    int offset = index().offset(first);
    int length = index().offset(last + 1) - offset;
    boolean skipsMuch =
        length > (last - first + 1L) * BlockPrefix.MAX_VALUE_BYTES
            && IntStream.rangeClosed(first, last).anyMatch(block -> cuts(block, valueBytes));
    if (!skipsMuch
        && !(tree.cache().contains(firstCacheKey + first)
            && tree.cache().contains(firstCacheKey + last))) {
      blocks.prefetch(offset, length);
    }
  }
}
