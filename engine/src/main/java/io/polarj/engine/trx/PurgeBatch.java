package io.polarj.engine.trx;

import java.util.ArrayList;
import java.util.List;

/**
 * The undo that purge handles in one step: many small transactions, or a part of a large one. A
 * large batch lets index entries be removed leaf by leaf. Not thread-safe.
 */
final class PurgeBatch {
  private static final int MAX_RECORDS = 1 << 16;
  private static final int MAX_BYTES = 4 << 20;

  /**
   * The batch covers {@code groups} complete groups of the segment, and ends at {@code position}.
   */
  private record Progress(UndoSegment segment, int groups, long position) {}

  private final UndoLog log;
  private final List<RowChanges.Ended> changes = new ArrayList<>();
  private final List<UndoLog.Entry> withLongBodies = new ArrayList<>();
  private final List<Progress> progress = new ArrayList<>();
  private int records;
  private long bytes;

  /** Reads the oldest undo of the transactions that ended at or below the limit. */
  PurgeBatch(UndoLog log, List<UndoSegment> segments, long limit) {
    this.log = log;
    for (int i = 0; i < segments.size() && !full(); i++) {
      read(segments.get(i), limit);
    }
  }

  private boolean full() {
    return records >= MAX_RECORDS || bytes >= MAX_BYTES;
  }

  private void read(UndoSegment segment, long limit) {
    List<UndoSegment.Group> groups = segment.purgeable(limit, MAX_RECORDS - records);
    int complete = 0;
    long position = 0;
    for (int i = 0; i < groups.size() && !full(); i++) {
      position = read(groups.get(i));
      complete += position == groups.get(i).end() ? 1 : 0;
    }
    if (!groups.isEmpty()) {
      progress.add(new Progress(segment, complete, position));
    }
  }

  /** Returns the position after the last record read. */
  private long read(UndoSegment.Group group) {
    long at = group.start();
    while (at != group.end() && !full()) {
      UndoLog.Entry entry = log.forward(at, true);
      UndoRecord record = entry.record();
      if (record != null && record.needsPurge(group.undone())) {
        changes.add(new RowChanges.Ended(record, group.undone()));
      }
      if (entry.hasLongBody()) {
        withLongBodies.add(entry);
      }
      records++;
      bytes += entry.body() == null ? 0 : entry.body().length;
      at = entry.next();
    }
    return at;
  }

  int records() {
    return records;
  }

  List<RowChanges.Ended> changes() {
    return changes;
  }

  /** Frees the undo, once its changes are purged. Returns the number of finished transactions. */
  int release() {
    withLongBodies.forEach(log::purged);
    int groups = 0;
    for (Progress done : progress) {
      log.freeBefore(done.segment, done.position);
      done.segment.purged(done.groups, done.position);
      groups += done.groups;
    }
    return groups;
  }
}
