package io.polarj.engine.trx;

import java.util.ArrayDeque;
import java.util.List;

/**
 * A rollback segment: a stream of undo records. Only the transaction that leases it appends, and
 * only purge consumes it from the other end. {@code groups} lists the ended transactions that are
 * not purged yet, in stream order, and is guarded by this object's monitor.
 */
final class UndoSegment {
  /** The records of an ended transaction. */
  record Group(long trxId, long endLsn, boolean undone, long start, long end, int records) {}

  final int number;

  /** The location of its directory entry. */
  final int entryPage;

  final int entryOffset;

  /** The end of the stream. Changed by the leaseholder. */
  volatile int lastPage;

  int used;

  /** The first page that has not been freed. Changed by purge. */
  int headPage;

  private final ArrayDeque<Group> groups = new ArrayDeque<>();

  UndoSegment(int number, int entryPage, int entryOffset, int headPage, int lastPage, int used) {
    this.number = number;
    this.entryPage = entryPage;
    this.entryOffset = entryOffset;
    this.headPage = headPage;
    this.lastPage = lastPage;
    this.used = used;
  }

  long end() {
    return UndoLayout.position(lastPage, used);
  }

  synchronized void add(Group group) {
    groups.addLast(group);
  }

  /** The oldest groups, up to that many, that ended at or below the LSN. */
  synchronized List<Group> purgeable(long bound, int max) {
    return groups.stream().limit(max).takeWhile(group -> group.endLsn() <= bound).toList();
  }

  /** The groups that ended above one LSN and at or below another. */
  synchronized List<Group> endedBetween(long afterLsn, long upToLsn) {
    return groups.reversed().stream()
        .takeWhile(group -> group.endLsn() > afterLsn)
        .filter(group -> group.endLsn() <= upToLsn)
        .toList();
  }

  /** Purge has passed that many groups, and the records of the next up to the position. */
  synchronized void purged(int count, long position) {
    long reached = -1;
    for (int i = 0; i < count; i++) {
      reached = groups.removeFirst().end();
    }
    if (reached != position) {
      Group part = groups.removeFirst();
      groups.addFirst(
          new Group(part.trxId, part.endLsn, part.undone, position, part.end, part.records));
    }
  }

  synchronized int size() {
    return groups.size();
  }

  /** The start of the oldest unpurged transaction, or else the end of the stream. */
  synchronized long firstPosition() {
    Group first = groups.peekFirst();
    return first != null ? first.start() : UndoLayout.position(lastPage, used);
  }
}
