package io.polarj.engine.trx;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Finds the transactions of an undo stream by their END records, a page at a time. Their LSNs
 * increase along the stream. Thread-safe.
 */
final class UndoEnds {
  /** An END record. {@code next} is the position after it. */
  record End(long trxId, long lsn, long micros, boolean undone, long next) {}

  /**
   * The records from a position to the end of its page.
   *
   * @param trailingRecords the number of records after the last END
   * @param lastTrxId the transaction of the last record, or 0 if there is no record
   */
  record Page(List<End> ends, int trailingRecords, long lastTrxId, int previous, int next) {}

  private UndoEnds() {}

  static Page read(UndoLog log, long position) {
    Mtr mtr = log.reading();
    try {
      PageRef page = log.fix(mtr, UndoLayout.page(position), PageType.UNDO, Latch.SHARED);
      List<End> ends = new ArrayList<>();
      int trailing = 0;
      long trxId = 0;
      int used = page.getShort(UndoLayout.USED) & 0xffff;
      int at = UndoLayout.offset(position);
      while (at < used) {
        int length = UndoLog.recordLength(page, at);
        trxId = page.getLong(at + UndoLayout.RECORD_TRX);
        trailing++;
        if (page.getByte(at + UndoLayout.RECORD_KIND) == UndoLayout.KIND_END) {
          int body = at + UndoLayout.RECORD_BODY;
          boolean undone = (page.getByte(body) & UndoLayout.END_UNDONE) != 0;
          long next = UndoLayout.position(UndoLayout.page(position), at + length);
          long micros =
              length == UndoLayout.END_BYTES ? page.getLong(at + UndoLayout.END_MICROS) : 0;
          ends.add(new End(trxId, page.getLong(at + UndoLayout.END_LSN), micros, undone, next));
          trailing = 0;
        }
        at += length;
      }
      return new Page(
          ends, trailing, trxId, page.getInt(PageLayout.PREVIOUS), page.getInt(PageLayout.NEXT));
    } finally {
      mtr.commit();
    }
  }

  /**
   * Visits the transactions that ended above the LSN, newest first, each with the position at which
   * its records start. The caller must keep purge from passing the LSN. The walk then meets no
   * freed page, because purge keeps the page of the last END that it has passed.
   */
  static void forEachAbove(
      UndoLog log, UndoSegment segment, long lsn, ObjLongConsumer<End> action) {
    End current = segment.newestEnd();
    if (current == null || current.lsn <= lsn) {
      return;
    }
    long pageStart = UndoLayout.start(UndoLayout.page(current.next));
    while (true) {
      Page page = read(log, pageStart);
      for (End earlier : page.ends.reversed()) {
        if (earlier.lsn < current.lsn) {
          action.accept(current, earlier.next);
          if (earlier.lsn <= lsn) {
            return;
          }
          current = earlier;
        }
      }
      if (page.previous == PageLayout.NO_PAGE) {
        action.accept(current, pageStart);
        return;
      }
      pageStart = UndoLayout.start(page.previous);
    }
  }
}
