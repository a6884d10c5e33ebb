package io.polarj.engine.trx;

import io.polarj.engine.trx.UndoEnds.End;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;

/**
 * The undo that purge handles in one step: many small transactions, or a part of a large one. A
 * large batch lets index entries be removed leaf by leaf. Not thread-safe.
 */
final class PurgeBatch {
  private static final int MAX_RECORDS = 1 << 16;
  private static final int MAX_BYTES = 4 << 20;

  /** Fewer changes are not worth another thread, whose keys would share the same leaves. */
  private static final int MIN_PART_CHANGES = 512;

  /**
   * The batch completes the transactions {@code ends} of the segment, and stops at {@code
   * position}.
   */
  private record Progress(UndoSegment segment, List<End> ends, long position) {}

  private final BooleanSupplier yields;
  private final UndoLog log;
  private final List<RowChanges.Ended> changes = new ArrayList<>();
  private final List<UndoLog.Entry> withLongBodies = new ArrayList<>();
  private final List<Progress> progress = new ArrayList<>();
  private int records;
  private long bytes;

  /** Reads the oldest undo of the transactions that ended at or below the limit. */
  PurgeBatch(UndoLog log, List<UndoSegment> segments, long limit, BooleanSupplier yields) {
    this.log = log;
    this.yields = yields;
    for (int i = 0; i < segments.size() && !full(); i++) {
      read(segments.get(i), limit);
    }
  }

  boolean full() {
    return records >= MAX_RECORDS || bytes >= MAX_BYTES;
  }

  private void read(UndoSegment segment, long limit) {
    if (segment.backlog() == 0) {
      return;
    }
    long newestLsn = segment.newestEnd().lsn();
    List<End> complete = new ArrayList<>();
    Queue<End> ahead = new ArrayDeque<>(oldestEnds(segment));
    long at = segment.head;
    while (!ahead.isEmpty() && ahead.element().lsn() <= limit) {
      End end = ahead.remove();
      at = read(at, end);
      if (at == end.next()) {
        complete.add(end);
      }
      if (full() || end.lsn() == newestLsn) {
        break;
      }
      if (ahead.isEmpty()) {
        ahead.addAll(nextEnds(segment, at));
      }
    }
    if (at != segment.head) {
      progress.add(new Progress(segment, complete, at));
    }
  }

  /** The segment remembers the first, so a purge that is held back reads no page. */
  private List<End> oldestEnds(UndoSegment segment) {
    if (segment.oldestEnd != null) {
      return List.of(segment.oldestEnd);
    }
    List<End> ends = nextEnds(segment, segment.head);
    segment.oldestEnd = ends.isEmpty() ? null : ends.getFirst();
    return ends;
  }

  /** The first few ENDs after the position, where one must exist. Empty if purge must yield. */
  private List<End> nextEnds(UndoSegment segment, long position) {
    UndoEnds.Page page = UndoEnds.read(log, position);
    while (page.ends().isEmpty() && !yields.getAsBoolean()) {
      Optional<End> known = segment.knownEnd(page.lastTrxId());
      if (known.isPresent()) {
        return List.of(known.get());
      }
      page = UndoEnds.read(log, UndoLayout.start(page.next()));
    }
    return page.ends();
  }

  /** Reads a transaction from the position on. Returns the position after the last record read. */
  private long read(long position, End end) {
    long at = position;
    while (at != end.next() && !full()) {
      UndoLog.Entry entry = log.forward(at, true);
      UndoRecord record = entry.record();
      if (record != null && record.needsPurge(end.undone())) {
        changes.add(new RowChanges.Ended(record, end.undone()));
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

  /** The size of the undo. */
  long bytes() {
    return bytes + (long) UndoLayout.FRAME * records;
  }

  /**
   * Divides the changes among at most that many threads. Any division is valid, because each part
   * removes a row's entries before the row.
   */
  List<List<RowChanges.Ended>> parts(int threads) {
    int count = Math.clamp(changes.size() / MIN_PART_CHANGES, 1, threads);
    if (count == 1) {
      return List.of(changes);
    }
    return changes.stream()
        .sorted(Comparator.comparingLong(change -> change.record().tableId()))
        .gather(Gatherers.windowFixed(Math.ceilDiv(changes.size(), count)))
        .toList();
  }

  /** Frees the undo, once its changes are purged. Returns the number of finished transactions. */
  int release() {
    withLongBodies.forEach(log::purged);
    int transactions = 0;
    for (Progress done : progress) {
      if (!done.ends.isEmpty()) {
        done.segment.oldestEnd = null;
      }
      log.freeBefore(done.segment, done.position);
      done.segment.purged(done.ends);
      transactions += done.ends.size();
    }
    return transactions;
  }
}
