package io.polarj.engine.trx;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The commits whose events are in undo and not yet in the binary log, in LSN order. Purge keeps
 * their undo. Any thread commits; one thread at a time publishes.
 */
public final class UnpublishedCommits {
  private static final long OFF = Long.MAX_VALUE;

  /** {@code position} is in the transaction's undo, at or before its first event. */
  public record Commit(long trxId, long lsn, long position) {}

  /** What {@link #read} has found besides the events. */
  public record Outcome(boolean rolledBack, boolean ddl, boolean changedRows) {}

  private final Transactions transactions;
  private final Object endOrder;
  private final Queue<Commit> queue = new ConcurrentLinkedQueue<>();
  private volatile long publishedLsn = OFF;

  UnpublishedCommits(Transactions transactions, Object endOrder) {
    this.transactions = transactions;
    this.endOrder = endOrder;
  }

  /** Begins with the transactions that ended above the LSN. None may be ending meanwhile. */
  public void followFrom(long lsn) {
    List<Commit> found = new ArrayList<>();
    for (UndoSegment segment : transactions.segments().all()) {
      UndoEnds.forEachAbove(
          transactions.undoLog(),
          segment,
          lsn,
          (end, start) -> found.add(new Commit(end.trxId(), end.lsn(), start)));
    }
    found.sort(Comparator.comparingLong(Commit::lsn));
    queue.addAll(found);
    publishedLsn = lsn;
  }

  public void stopFollowing() {
    publishedLsn = OFF;
    queue.clear();
  }

  public boolean following() {
    return publishedLsn != OFF;
  }

  /** Called while the commit's LSN is reserved, so in LSN order. */
  void add(long trxId, long lsn, long position) {
    if (following()) {
      queue.add(new Commit(trxId, lsn, position));
    }
  }

  /** Reads the end of the log at a moment when all commits below it are queued. */
  public long completeLsn(LongSupplier newestLsn) {
    synchronized (endOrder) {
      return newestLsn.getAsLong();
    }
  }

  /** Oldest first. Commits that arrive during an iteration may be included. */
  public Iterable<Commit> commits() {
    return Collections.unmodifiableCollection(queue);
  }

  /** The binary log has all commits up to the LSN. */
  public void published(long lsn) {
    while (!queue.isEmpty() && queue.element().lsn() <= lsn) {
      queue.remove();
    }
    publishedLsn = lsn;
  }

  /** The undo of transactions that ended above this LSN must be kept. */
  long publishedLsn() {
    return publishedLsn;
  }

  /** Passes the events that no partial rollback has undone, one undo record at a time. */
  public Outcome read(Commit commit, Consumer<EventRecord> action) {
    UndoLog undo = transactions.undoLog();
    boolean ddl = false;
    boolean changedRows = false;
    UndoLog.Entry entry = undo.forward(commit.position, false);
    for (; !entry.isEnd(); entry = undo.forward(entry.next(), false)) {
      changedRows |= entry.isRowChange();
      if (entry.kind() == UndoLayout.KIND_EVENTS || entry.kind() == UndoLayout.KIND_DDL_EVENT) {
        EventRecord record = EventRecord.decode(undo.withFullBody(entry).body());
        ddl |= entry.kind() == UndoLayout.KIND_DDL_EVENT && !record.events().isEmpty();
        action.accept(record);
      }
    }
    return new Outcome((entry.endFlags() & UndoLayout.END_ROLLED_BACK) != 0, ddl, changedRows);
  }
}
