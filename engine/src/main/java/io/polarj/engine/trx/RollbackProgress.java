package io.polarj.engine.trx;

import io.polarj.platform.progress.Progress;

/**
 * Logs the progress of a loser transaction's rollback. Recovery knows only the number of its undo
 * records, so their size is extrapolated from those read so far. Not thread-safe.
 */
final class RollbackProgress {
  private final UndoSegments.Loser loser;
  private Progress progress;
  private long records;
  private long bytes;

  RollbackProgress(UndoSegments.Loser loser) {
    this.loser = loser;
  }

  /** The first call starts the clock, because the rollback may have waited for others. */
  void undone(UndoBatch batch) {
    if (batch.records() == 0) {
      return;
    }
    if (progress == null) {
      progress = Progress.logged("rolling back the undo of transaction " + loser.trxId(), 0);
    }
    records += batch.records();
    bytes += batch.bytes();
    long remainingBytes = Math.max(0, loser.records() - records) * (bytes / records);
    progress.addTotal(bytes + remainingBytes - progress.totalBytes());
    progress.advance(bytes - progress.doneBytes());
  }
}
