package io.polarj.engine.trx;

import io.polarj.engine.page.PageLayout;
import io.polarj.engine.trx.UndoEnds.End;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A rollback segment: a stream of undo records. Only the transaction that leases it appends, and
 * only purge consumes it from the other end. This object describes the two ends, so its size does
 * not depend on the backlog. Its monitor guards the private fields.
 *
 * <p>Recovery reads only the end of the stream. The earlier pages are counted afterwards, newest
 * first. Until then the backlog is too low, but it is zero only if there is nothing to purge.
 */
final class UndoSegment {
  /** Searching for the END of a transaction with this many records would read many pages twice. */
  private static final int LARGE_RECORDS = 1000;

  private static final int MAX_LARGE_ENDS = 16;

  final int number;

  /** The location of its directory entry. */
  final int entryPage;

  final int entryOffset;

  /** The end of the stream. Changed by the leaseholder. */
  volatile int lastPage;

  int used;

  /** The size of the leaseholder's undo. Recovery estimates it. */
  long leaseBytes;

  /** The same by table id, or null if the lease began without a flashback window. */
  Map<Long, Long> bytesByTable;

  /** The undo that the {@link PurgeLag} does not include yet. Changed by the leaseholder. */
  long unreportedBytes;

  /** The position of the first record that is not purged. Changed by purge. */
  volatile long head;

  /** The first END after the head, or null if purge has not found it yet. Used by purge only. */
  End oldestEnd;

  private final ArrayDeque<End> largeEnds = new ArrayDeque<>();
  private End newestEnd;
  private long endedRecords;

  /** The number of unpurged transactions that ended at or above {@link #countedLsn}. */
  private long backlog;

  private long countedLsn;
  private int uncountedPage = PageLayout.NO_PAGE;

  UndoSegment(int number, int entryPage, int entryOffset, long head, int lastPage, int used) {
    this.number = number;
    this.entryPage = entryPage;
    this.entryOffset = entryOffset;
    this.head = head;
    this.lastPage = lastPage;
    this.used = used;
  }

  long end() {
    return UndoLayout.position(lastPage, used);
  }

  /** Counts a record with this body, and returns its size. */
  long charge(long tableId, byte[] body) {
    long bytes = (long) UndoLayout.FRAME + body.length;
    leaseBytes += bytes;
    if (bytesByTable != null) {
      bytesByTable.merge(tableId, bytes, Long::sum);
    }
    return bytes;
  }

  Map<Long, Long> charges() {
    return bytesByTable != null ? bytesByTable : Map.of(EndListener.NO_TABLE, leaseBytes);
  }

  /** The first page that has not been freed. */
  int headPage() {
    return UndoLayout.page(head);
  }

  /** The position at which the unpurged records of one of its pages start. */
  long startOf(int page) {
    return page == headPage() ? head : UndoLayout.start(page);
  }

  /** The head page has been freed, and the stream now starts at the position. */
  synchronized void headPageFreed(long position) {
    if (uncountedPage == headPage()) {
      uncountedPage = PageLayout.NO_PAGE;
    }
    head = position;
  }

  synchronized void ended(End end, int records) {
    newestEnd = end;
    backlog++;
    endedRecords += records;
    if (records >= LARGE_RECORDS) {
      if (largeEnds.size() == MAX_LARGE_ENDS) {
        largeEnds.removeFirst();
      }
      largeEnds.addLast(end);
    }
  }

  /** Null if recovery found no ended transaction, and none has ended since. */
  synchronized End newestEnd() {
    return newestEnd;
  }

  /** The END of a transaction, if it is the newest or a recent large one. */
  synchronized Optional<End> knownEnd(long trxId) {
    return newestEnd.trxId() == trxId
        ? Optional.of(newestEnd)
        : largeEnds.stream().filter(end -> end.trxId() == trxId).findFirst();
  }

  /** The number of records of the transactions that have ended since the engine started. */
  synchronized long endedRecords() {
    return endedRecords;
  }

  /** The newest recovered page that the backlog does not include yet, or {@code NO_PAGE}. */
  synchronized int uncountedPage() {
    return uncountedPage;
  }

  /** Adds the transactions of a recovered page to the backlog. Purge must be paused. */
  synchronized void count(int pageNo, UndoEnds.Page page) {
    if (!page.ends().isEmpty()) {
      backlog += page.ends().size();
      countedLsn = page.ends().getFirst().lsn();
      if (newestEnd == null) {
        newestEnd = page.ends().getLast();
      }
    }
    uncountedPage = pageNo == headPage() ? PageLayout.NO_PAGE : page.previous();
  }

  synchronized void purged(List<End> ends) {
    backlog -= ends.stream().filter(end -> end.lsn() >= countedLsn).count();
  }

  synchronized long backlog() {
    return backlog;
  }
}
