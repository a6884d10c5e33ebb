package io.polarj.engine.trx;

import io.polarj.engine.api.LongReads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageChain;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The page chains that hold undo bodies too long for one page: see {@link UndoLayout}. Thread-safe.
 */
final class LongUndoBodies {
  private final UndoLog log;

  LongUndoBodies(UndoLog log) {
    this.log = log;
  }

  /**
   * Writes a body that is too long for one page to a chain, last page first and one page per
   * mini-transaction. The chain is detached until {@link #attach}. If the volume is full, the pages
   * are freed again.
   */
  byte[] write(byte[] body) {
    int next = PageLayout.NO_PAGE;
    int from = (body.length - 1) / UndoLayout.LONG_CAPACITY * UndoLayout.LONG_CAPACITY;
    for (; from >= 0; from -= UndoLayout.LONG_CAPACITY) {
      int length = Math.min(UndoLayout.LONG_CAPACITY, body.length - from);
      Mtr mtr = log.begin();
      try {
        log.awaitSpaceToContinue();
        PageRef page = mtr.allocate(log.spaceId(), PageType.OVERFLOW);
        mtr.putInt(page, PageLayout.NEXT, next);
        mtr.putInt(page, UndoLayout.LONG_BYTES, length);
        mtr.putBytes(page, PageLayout.BODY, body, from, length);
        PageChain.prepend(mtr, page.pageId(), next);
        mtr.commit();
        next = PageId.pageNo(page.pageId());
      } catch (EngineException.NoSpace e) {
        mtr.commit();
        PageChain.free(log::begin, log.spaceId(), next);
        throw e;
      } finally {
        mtr.close();
      }
    }
    ByteBuffer pointer = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
    return pointer.putInt(body.length).putInt(next).array();
  }

  /** The mini-transaction has stored the pointer in a record. */
  void attach(Mtr mtr, byte[] pointer) {
    int first = ByteBuffer.wrap(pointer).order(ByteOrder.LITTLE_ENDIAN).getInt(Integer.BYTES);
    mtr.attach(PageId.of(log.spaceId(), first));
  }

  static int length(byte[] pointer) {
    return ByteBuffer.wrap(pointer).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  /**
   * Reads the pages that hold the first {@code bytes} of a body. Returns null if the chain ends too
   * early, because purge has begun to free it.
   */
  byte[] read(byte[] pointer, int bytes) {
    ByteBuffer in = ByteBuffer.wrap(pointer).order(ByteOrder.LITTLE_ENDIAN);
    int total = in.getInt();
    int next = in.getInt();
    if (total < 0) {
      throw new EngineException.Corruption("undo body of " + total + " bytes");
    }
    long pages = Math.ceilDiv(bytes, UndoLayout.LONG_CAPACITY);
    ByteBuffer body =
        ByteBuffer.wrap(
            LongReads.allocate((int) Math.min(total, pages * UndoLayout.LONG_CAPACITY)));
    while (body.hasRemaining()) {
      if (next == PageLayout.NO_PAGE) {
        return null;
      }
      Mtr mtr = log.reading();
      try {
        PageRef page = log.fix(mtr, next, PageType.OVERFLOW, Latch.SHARED);
        int length = page.getInt(UndoLayout.LONG_BYTES);
        if (length <= 0 || length > UndoLayout.LONG_CAPACITY || length > body.remaining()) {
          throw new EngineException.Corruption("undo page " + next + " holds " + length + " bytes");
        }
        page.getBytes(PageLayout.BODY, body.array(), body.position(), length);
        body.position(body.position() + length);
        next = page.getInt(PageLayout.NEXT);
      } finally {
        mtr.commit();
      }
    }
    return body.array();
  }

  /**
   * Frees the chain of a long body. The record's pointer advances with each page, so purge finds
   * the rest after a crash.
   */
  void free(long position, int firstPage) {
    int next = firstPage;
    while (next != PageLayout.NO_PAGE) {
      try (Mtr mtr = log.begin()) {
        PageRef record = log.fix(mtr, UndoLayout.page(position), PageType.UNDO, Latch.EXCLUSIVE);
        PageRef page = log.fix(mtr, next, PageType.OVERFLOW, Latch.EXCLUSIVE);
        int following = page.getInt(PageLayout.NEXT);
        mtr.putInt(record, UndoLayout.offset(position) + UndoLayout.RECORD_BODY + 4, following);
        mtr.free(page);
        mtr.commit();
        next = following;
      }
    }
  }
}
