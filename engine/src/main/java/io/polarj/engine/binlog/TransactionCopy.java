package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.trx.EventRecord;
import io.polarj.engine.trx.UnpublishedCommits;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies one commit's events from undo to the binary log. The first event states the length of all,
 * so a large transaction is read twice instead of being kept in memory. Single use.
 */
final class TransactionCopy {
  private static final int MAX_KEPT_BYTES = 1 << 20;

  private final UnpublishedCommits undo;
  private final UnpublishedCommits.Commit commit;
  private final List<BinlogEvent> kept = new ArrayList<>();
  private long length;
  private long commitMillis;

  TransactionCopy(UnpublishedCommits undo, UnpublishedCommits.Commit commit) {
    this.undo = undo;
    this.commit = commit;
  }

  /** Transactions below {@code firstTrxId} began while the log was off. */
  void appendTo(FileAppender file, long firstTrxId) {
    UnpublishedCommits.Outcome outcome = undo.read(commit, this::measure);
    if (outcome.rolledBack()) {
      return;
    }
    if (length == 0) {
      if (outcome.changedRows() && commit.trxId() < firstTrxId) {
        file.beginTransaction(
            commit.lsn(), System.currentTimeMillis(), true, ControlEvents.LOST_EVENTS.length());
        file.append(ControlEvents.LOST_EVENTS);
      }
    } else if (outcome.ddl()) {
      file.beginTransaction(commit.lsn(), commitMillis, true, length);
      appendEvents(file);
    } else {
      BinlogEvent xid = ControlEvents.xid(commit.trxId());
      file.beginTransaction(
          commit.lsn(), commitMillis, false, ControlEvents.BEGIN.length() + length + xid.length());
      file.append(ControlEvents.BEGIN);
      appendEvents(file);
      file.append(xid);
    }
  }

  private void measure(EventRecord record) {
    commitMillis = record.millis();
    record.events().forEach(event -> length += event.length());
    if (length <= MAX_KEPT_BYTES) {
      kept.addAll(record.events());
    }
  }

  private void appendEvents(FileAppender file) {
    if (length <= MAX_KEPT_BYTES) {
      kept.forEach(file::append);
    } else {
      undo.read(commit, record -> record.events().forEach(file::append));
    }
  }
}
