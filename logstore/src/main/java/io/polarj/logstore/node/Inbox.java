package io.polarj.logstore.node;

import io.polarj.logstore.protocol.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The batches that a node has received but not yet stored. They may arrive in any order. When the
 * inbox is full it drops the highest, because the log can only grow at its end.
 */
final class Inbox {
  private final NavigableMap<Long, Batch> byStartLsn = new TreeMap<>();
  private final long maxBytes;
  private long bytes;

  Inbox(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  void add(Batch batch) {
    if (byStartLsn.putIfAbsent(batch.startLsn(), batch) == null) {
      bytes += batch.encodedBytes();
    }
    while (bytes > maxBytes) {
      bytes -= byStartLsn.pollLastEntry().getValue().encodedBytes();
    }
  }

  /** The consecutive batches from the LSN on, up to that encoded size. */
  List<Batch> run(long fromLsn, long maxRunBytes) {
    List<Batch> run = new ArrayList<>();
    long left = maxRunBytes;
    Batch next = byStartLsn.get(fromLsn);
    while (next != null && next.encodedBytes() <= left) {
      run.add(next);
      left -= next.encodedBytes();
      next = byStartLsn.get(next.endLsn());
    }
    return run;
  }

  /** The first LSN from the given one on at which a batch is missing. */
  long gapAfter(long lsn) {
    List<Batch> run = run(lsn, Long.MAX_VALUE);
    return run.isEmpty() ? lsn : run.getLast().endLsn();
  }

  void removeBelow(long lsn) {
    while (!byStartLsn.isEmpty() && byStartLsn.firstKey() < lsn) {
      bytes -= byStartLsn.pollFirstEntry().getValue().encodedBytes();
    }
  }

  void clear() {
    removeBelow(Long.MAX_VALUE);
  }
}
