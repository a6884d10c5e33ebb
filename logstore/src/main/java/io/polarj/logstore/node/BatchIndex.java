package io.polarj.logstore.node;

import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.History;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The batches that a node has on its disk: a sequence without gaps from the start LSN to the
 * complete LSN. The newest are also cached.
 */
final class BatchIndex {
  /** A batch and the frame that holds it. */
  record Entry(
      long epoch, long startLsn, long endLsn, int bytes, long frameOffset, int frameBytes) {}

  private final NavigableMap<Long, Entry> byEndLsn = new TreeMap<>();
  private final NavigableMap<Long, Batch> cacheByEndLsn = new TreeMap<>();
  private final long maxCacheBytes;
  private long cacheBytes;
  private long startLsn;
  private long completeLsn;

  BatchIndex(long startLsn, long maxCacheBytes) {
    this.startLsn = startLsn;
    this.completeLsn = startLsn;
    this.maxCacheBytes = maxCacheBytes;
  }

  long startLsn() {
    return startLsn;
  }

  long completeLsn() {
    return completeLsn;
  }

  /** The offset of the first frame that is needed, or {@code tailOffset} if none is. */
  long headOffset(long tailOffset) {
    return byEndLsn.isEmpty() ? tailOffset : byEndLsn.firstEntry().getValue().frameOffset;
  }

  /** Adds those batches of a durable frame that belong to the history and continue the log. */
  void add(Frame frame, History history) {
    for (Batch batch : frame.batches()) {
      if (batch.startLsn() == completeLsn && history.contains(batch)) {
        completeLsn = batch.endLsn();
        byEndLsn.put(
            completeLsn,
            new Entry(
                batch.epoch(),
                batch.startLsn(),
                completeLsn,
                batch.encodedBytes(),
                frame.offset(),
                frame.bytes()));
        cacheByEndLsn.put(completeLsn, batch);
        cacheBytes += batch.encodedBytes();
      }
    }
    while (cacheBytes > maxCacheBytes) {
      uncache(cacheByEndLsn.firstKey());
    }
  }

  /** Removes the batches at the end that the history lacks. Returns whether there were any. */
  boolean truncateTo(History history) {
    long before = completeLsn;
    while (!byEndLsn.isEmpty()) {
      Entry last = byEndLsn.lastEntry().getValue();
      if (history.epochAt(last.startLsn) == last.epoch) {
        break;
      }
      byEndLsn.remove(last.endLsn);
      uncache(last.endLsn);
      completeLsn = last.startLsn;
    }
    return completeLsn < before;
  }

  /** Removes the batches that end at or below the LSN. */
  void release(long lsn) {
    while (!byEndLsn.isEmpty() && byEndLsn.firstKey() <= lsn) {
      startLsn = byEndLsn.pollFirstEntry().getKey();
      uncache(startLsn);
    }
  }

  /** Empties the log and continues it at a batch boundary beyond its end. */
  void skipTo(long lsn) {
    release(lsn);
    startLsn = lsn;
    completeLsn = lsn;
  }

  private void uncache(long endLsn) {
    Batch batch = cacheByEndLsn.remove(endLsn);
    cacheBytes -= batch == null ? 0 : batch.encodedBytes();
  }

  /** The entries that end after the LSN, in order. */
  Collection<Entry> after(long lsn) {
    return byEndLsn.tailMap(lsn, false).values();
  }

  /** Whether a batch of that epoch starts at the LSN. */
  boolean has(long epoch, long lsn) {
    Map.Entry<Long, Entry> next = byEndLsn.higherEntry(lsn);
    return next != null && next.getValue().startLsn == lsn && next.getValue().epoch == epoch;
  }

  /** Returns null if the batch is only on disk. */
  Batch cached(Entry entry) {
    return cacheByEndLsn.get(entry.endLsn);
  }
}
