package io.polarj.engine.trx;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Supplies and receives the times at which transactions end. Thread-safe. */
@NullMarked
public interface EndListener {
  /** The table id of the undo that is not a row change. */
  long NO_TABLE = 0;

  /**
   * A commit, a rollback or a DDL change.
   *
   * @param trxId 0 for DDL
   * @param micros since the epoch, or 0 if the transaction ended without a time
   */
  record TimedEnd(long trxId, long lsn, long micros) {}

  long nowMicros();

  /** Called in LSN order, while other commits wait. {@code undoBytes} is by table id. */
  void ended(TimedEnd end, Map<Long, Long> undoBytes);
}
