package io.polarj.engine.lsm.extent;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.Keys;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** Extents in key order that do not overlap: L1, L2, or one flushed memtable in L0. Immutable. */
public final class SortedRun {
  public static final SortedRun EMPTY = new SortedRun(List.of());

  private final List<Extent> extents;

  /** For each extent, and for the end of the last: the records before it. */
  private final long[] recordsBefore;

  private final long tombstones;
  private final long bytes;
  private final long rawBytes;
  private final long coldBytes;

  /** The extents may be in any order. */
  public SortedRun(Collection<Extent> unordered) {
    extents =
        unordered.stream().sorted(Comparator.comparing(Extent::firstKey, Keys::compare)).toList();
    recordsBefore = new long[extents.size() + 1];
    for (int i = 0; i < extents.size(); i++) {
      recordsBefore[i + 1] = recordsBefore[i] + extents.get(i).info().records();
    }
    tombstones = sum(ExtentInfo::tombstones);
    bytes = sum(ExtentInfo::bytes);
    rawBytes = sum(ExtentInfo::rawBytes);
    coldBytes = sum(ExtentInfo::coldBytes);
  }

  public List<Extent> extents() {
    return extents;
  }

  public boolean isEmpty() {
    return extents.isEmpty();
  }

  public long bytes() {
    return bytes;
  }

  public long rawBytes() {
    return rawBytes;
  }

  public long coldBytes() {
    return coldBytes;
  }

  public boolean hasColdExtents() {
    return coldBytes > 0;
  }

  public long tombstones() {
    return tombstones;
  }

  private long sum(ToLongFunction<ExtentInfo> measure) {
    return extents.stream().map(Extent::info).mapToLong(measure).sum();
  }

  public long records() {
    return recordsBefore[extents.size()];
  }

  /** The position of the first extent with a key of at least this one, or the number of extents. */
  int extentFrom(byte[] key) {
    int low = 0;
    int high = extents.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Keys.compare(extents.get(middle).lastKey(), key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The extents whose ranges meet that of another extent. */
  public List<Extent> overlapping(Extent other) {
    int first = extentFrom(other.firstKey());
    int end = first;
    while (end < extents.size()
        && Keys.compare(extents.get(end).firstKey(), other.lastKey()) <= 0) {
      end++;
    }
    return extents.subList(first, end);
  }

  /** The extent whose range includes the key, or null. */
  private Extent covering(byte[] key) {
    int position = extentFrom(key);
    return position < extents.size() && Keys.compare(extents.get(position).firstKey(), key) <= 0
        ? extents.get(position)
        : null;
  }

  /** The key's value or tombstone, or null. */
  public byte[] get(byte[] key, int hash, int valueBytes) {
    Extent extent = covering(key);
    return extent == null ? null : extent.get(key, hash, valueBytes);
  }

  /** Consults key ranges and filters, and reads no block. */
  public boolean mayContain(byte[] key, int hash) {
    Extent extent = covering(key);
    return extent != null && extent.index().filter().mayContain(hash);
  }

  /** Whether a scan of the range needs no request to the cold store. Its low key is not null. */
  public boolean isLocal(KeyBounds range) {
    return !hasColdExtents()
        || extents.subList(extentFrom(range.low()), extents.size()).stream()
            .takeWhile(extent -> Keys.below(extent.firstKey(), range.high()))
            .allMatch(extent -> extent.isLocal(range));
  }

  /** The lowest key from this one on that begins an extent or ends a block, or null. */
  public byte[] indexedKeyFrom(byte[] key) {
    int position = extentFrom(key);
    if (position == extents.size()) {
      return null;
    }
    Extent extent = extents.get(position);
    return Keys.compare(key, extent.firstKey()) <= 0
        ? extent.firstKey()
        : extent.index().lastKey(extent.index().blockFrom(key));
  }

  /** The highest key below this one that begins an extent or ends a block, or null. */
  public byte[] indexedKeyBelow(byte[] key) {
    int position = extentFrom(key);
    if (position == extents.size() || Keys.compare(key, extents.get(position).firstKey()) <= 0) {
      return position == 0 ? null : extents.get(position - 1).lastKey();
    }
    Extent extent = extents.get(position);
    int block = extent.index().blockFrom(key);
    return block == 0 ? extent.firstKey() : extent.index().lastKey(block - 1);
  }

  /** The number of records in a range, tombstones included. Reads at most two blocks. */
  public long count(byte[] low, byte[] high) {
    return (high == null ? records() : recordsBelow(high)) - (low == null ? 0 : recordsBelow(low));
  }

  private long recordsBelow(byte[] key) {
    Extent extent = covering(key);
    return recordsBefore[extentFrom(key)] + (extent == null ? 0 : extent.recordsBelow(key));
  }

  /** The end of the block that is some blocks above the key, or of its extent. Null for none. */
  public byte[] boundaryAbove(byte[] key, int blocks) {
    int position = extentFrom(key);
    if (position == extents.size()) {
      return null;
    }
    ExtentIndex index = extents.get(position).index();
    return Keys.successor(
        index.lastKey(Math.min(index.blockFrom(key) + blocks, index.blocks() - 1)));
  }
}
