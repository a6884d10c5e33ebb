package io.polarj.engine.lsm.level;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of keys, as ranges that neither overlap nor touch. No low key is null. Thread-safe. */
final class RangeSet {
  private final NavigableMap<byte[], byte[]> highByLow = new TreeMap<>(Keys::compare);
  private volatile int size;

  int size() {
    return size;
  }

  synchronized void add(KeyBounds range) {
    Map.Entry<byte[], byte[]> before = highByLow.floorEntry(range.low());
    boolean joins =
        before != null
            && (before.getValue() == null || Keys.compare(before.getValue(), range.low()) >= 0);
    byte[] low = joins ? before.getKey() : range.low();
    NavigableMap<byte[], byte[]> joined = beginningBetween(low, range.high());
    byte[] high =
        joined.isEmpty()
            ? range.high()
            : Keys.higherHigh(joined.lastEntry().getValue(), range.high());
    joined.clear();
    highByLow.put(low, high);
    size = highByLow.size();
  }

  private NavigableMap<byte[], byte[]> beginningBetween(byte[] first, byte[] last) {
    return last == null
        ? highByLow.tailMap(first, true)
        : highByLow.subMap(first, true, last, true);
  }

  synchronized void remove(KeyBounds range) {
    add(range); // One range now encloses it.
    byte[] low = highByLow.floorKey(range.low());
    byte[] high = highByLow.remove(low);
    if (Keys.below(low, range.low())) {
      highByLow.put(low, range.low());
    }
    if (range.high() != null && Keys.below(range.high(), high)) {
      highByLow.put(range.high(), high);
    }
    size = highByLow.size();
  }

  synchronized void clear() {
    highByLow.clear();
    size = 0;
  }

  /** The first part of the scan's range that is in the set, or null. */
  KeyBounds firstIn(ScanRange scan) {
    if (size == 0) {
      return null;
    }
    synchronized (this) {
      KeyBounds bounds = scan.bounds();
      if (scan.reverse()) {
        return clip(
            bounds.high() == null ? highByLow.lastEntry() : highByLow.lowerEntry(bounds.high()),
            scan);
      }
      KeyBounds atStart = clip(highByLow.floorEntry(bounds.low()), scan);
      return atStart != null ? atStart : clip(highByLow.higherEntry(bounds.low()), scan);
    }
  }

  private static KeyBounds clip(Map.Entry<byte[], byte[]> range, ScanRange scan) {
    if (range == null) {
      return null;
    }
    KeyBounds common = scan.intersection(new KeyBounds(range.getKey(), range.getValue()));
    return common.empty() ? null : common;
  }
}
