package io.polarj.engine.trx;

import static io.polarj.engine.trx.UndoLayout.offset;
import static io.polarj.engine.trx.UndoLayout.page;
import static io.polarj.engine.trx.UndoLayout.position;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Reads and writes undo records, in the format of {@link UndoLayout}. Any thread may read, on a
 * primary or a replica. Only a segment's leaseholder appends to it. Latch order: undo page,
 * tablespace header, directory page.
 */
public final class UndoLog {
  private static final int LOADED_TOGETHER = 62;

  private final int spaceId;
  private final MtrSource mtrs;
  private final PurgeLag purgeLag = new PurgeLag();
  private final LongUndoBodies longBodies = new LongUndoBodies(this);

  public UndoLog(int spaceId, MtrSource mtrs) {
    this.spaceId = spaceId;
    this.mtrs = mtrs;
  }

  int spaceId() {
    return spaceId;
  }

  Mtr begin() {
    return mtrs.begin();
  }

  void awaitSpaceToContinue() {
    mtrs.awaitSpaceToContinue();
  }

  Mtr reading() {
    return mtrs.read();
  }

  PageRef fix(Mtr mtr, int pageNo, PageType type, Latch latch) {
    PageRef ref = mtr.fix(PageId.of(spaceId, pageNo), latch);
    if (ref.getShort(PageLayout.TYPE) != type.code()) {
      throw new EngineException.Corruption(
          "undo page "
              + pageNo
              + " should have type "
              + type
              + " but has type "
              + PageType.of(ref.getShort(PageLayout.TYPE)));
    }
    return ref;
  }

  /** Appends a record in an mtr of its own and returns its position. */
  long append(UndoSegment segment, UndoRecord record) {
    byte[] body = record.encode();
    charge(segment, record.tableId(), body);
    return write(segment, record.kind().code, record.trxId(), body);
  }

  long append(UndoSegment segment, int kind, long trxId, byte[] content) {
    charge(segment, EndListener.NO_TABLE, content);
    return write(segment, kind, trxId, content);
  }

  /** Writers share the lag's counter, so each adds to it only now and then. */
  private void charge(UndoSegment segment, long tableId, byte[] body) {
    segment.unreportedBytes += segment.charge(tableId, body);
    if (segment.unreportedBytes >= PageLayout.PAGE_BYTES) {
      purgeLag.written(segment.unreportedBytes);
      segment.unreportedBytes = 0;
    }
  }

  public PurgeLag purgeLag() {
    return purgeLag;
  }

  private long write(UndoSegment segment, int kind, long trxId, byte[] content) {
    byte[] body = content;
    int flags = 0;
    if (body.length > UndoLayout.MAX_BODY) {
      body = longBodies.write(body);
      flags = UndoLayout.FLAG_LONG;
    }
    try (Mtr mtr = begin()) {
      long position = append(mtr, segment, kind, flags, trxId, body);
      if (flags == UndoLayout.FLAG_LONG) {
        longBodies.attach(mtr, body);
      }
      mtr.commit();
      return position;
    }
  }

  /** Appends records with one mtr per page, and reports their positions in order. */
  void appendAll(UndoSegment segment, List<UndoRecord> records, LongConsumer positions) {
    ByteBuffer run = ByteBuffer.allocate(PageLayout.PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (UndoRecord record : records) {
      byte[] body = record.encode();
      charge(segment, record.tableId(), body);
      int end = segment.used + run.position() + UndoLayout.FRAME + body.length;
      if (end + UndoLayout.END_BYTES <= PageLayout.PAGE_BYTES) {
        frame(run, record.kind().code, 0, record.trxId(), body);
      } else {
        appendRun(segment, run, positions);
        positions.accept(write(segment, record.kind().code, record.trxId(), body));
      }
    }
    appendRun(segment, run, positions);
  }

  /** Writes framed records that fit into the last page, and empties the buffer. */
  @SuppressWarnings("ByteBufferBackingArray") // The buffer owns its whole array.
  private void appendRun(UndoSegment segment, ByteBuffer run, LongConsumer positions) {
    int start = segment.used;
    int length = run.position();
    if (length == 0) {
      return;
    }
    try (Mtr mtr = begin()) {
      PageRef page = fix(mtr, segment.lastPage, PageType.UNDO, Latch.EXCLUSIVE);
      putRecords(mtr, page, segment, run.array(), length);
      mtr.commit();
    }
    for (int at = 0; at < length; at += run.getShort(at)) {
      positions.accept(position(segment.lastPage, start + at));
    }
    run.clear();
  }

  /** The only way to append. {@link ReplayedUndo} recognizes these two adjacent operations. */
  private static void putRecords(
      Mtr mtr, PageRef page, UndoSegment segment, byte[] records, int length) {
    mtr.putBytes(page, segment.used, records, 0, length);
    mtr.putShort(page, UndoLayout.USED, segment.used + length);
    segment.used += length;
  }

  private static void frame(ByteBuffer out, int kind, int flags, long trxId, byte[] body) {
    short length = (short) (UndoLayout.FRAME + body.length);
    out.putShort(length).put((byte) kind).put((byte) flags).putLong(trxId);
    out.put(body).putShort(length);
  }

  /** Changes the kind of a record in place, which needs no free space. */
  void changeKind(long position, int kind) {
    try (Mtr mtr = begin()) {
      changeKind(mtr, position, kind);
      mtr.commit();
    }
  }

  void changeKind(Mtr mtr, long position, int kind) {
    PageRef page = fix(mtr, page(position), PageType.UNDO, Latch.EXCLUSIVE);
    mtr.putByte(page, offset(position) + UndoLayout.RECORD_KIND, kind);
  }

  /**
   * Appends a transaction's END record, which is stamped with the mini-transaction's end LSN. A
   * time of 0 is omitted.
   */
  void appendEnd(
      Mtr mtr, UndoSegment segment, long trxId, boolean rolledBack, boolean undone, long micros) {
    int flags =
        (rolledBack ? UndoLayout.END_ROLLED_BACK : 0) | (undone ? UndoLayout.END_UNDONE : 0);
    // A transaction that release 0.3 began has reserved no space for the time.
    boolean timed = micros != 0 && segment.used + UndoLayout.END_BYTES <= PageLayout.PAGE_BYTES;
    byte[] body = new byte[1 + (timed ? 2 : 1) * Long.BYTES];
    body[0] = (byte) flags;
    if (timed) {
      ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).putLong(1 + Long.BYTES, micros);
    }
    charge(segment, EndListener.NO_TABLE, body);
    long at = append(mtr, segment, UndoLayout.KIND_END, 0, trxId, body);
    PageRef page = fix(mtr, page(at), PageType.UNDO, Latch.EXCLUSIVE);
    mtr.stampLsn(page, offset(at) + UndoLayout.END_LSN);
  }

  /**
   * Ensures that the last page has space for the next transaction's END record. Every other record
   * leaves that space too, so a commit or rollback needs no new page on a full volume.
   */
  void reserveEndRecord(UndoSegment segment) {
    if (segment.used + UndoLayout.END_BYTES > PageLayout.PAGE_BYTES) {
      startNewPage(segment);
    }
  }

  /** The next record of the segment goes to a new page. No transaction may be writing to it. */
  void startNewPage(UndoSegment segment) {
    try (Mtr mtr = begin()) {
      appendPage(mtr, segment, fix(mtr, segment.lastPage, PageType.UNDO, Latch.EXCLUSIVE));
      mtr.commit();
    }
  }

  private long append(Mtr mtr, UndoSegment segment, int kind, int flags, long trxId, byte[] body) {
    int length = UndoLayout.FRAME + body.length;
    int after = kind == UndoLayout.KIND_END ? 0 : UndoLayout.END_BYTES;
    PageRef page = fix(mtr, segment.lastPage, PageType.UNDO, Latch.EXCLUSIVE);
    if (segment.used + length + after > PageLayout.PAGE_BYTES) {
      page = appendPage(mtr, segment, page);
    }
    ByteBuffer record = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    frame(record, kind, flags, trxId, body);
    int at = segment.used;
    putRecords(mtr, page, segment, record.array(), length);
    return position(segment.lastPage, at);
  }

  private PageRef appendPage(Mtr mtr, UndoSegment segment, PageRef last) {
    PageRef page = mtr.allocate(spaceId, PageType.UNDO);
    int number = PageId.pageNo(page.pageId());
    initUndoPage(mtr, page, segment.number, PageId.pageNo(last.pageId()));
    mtr.putInt(last, PageLayout.NEXT, number);
    PageRef directory = fix(mtr, segment.entryPage, PageType.UNDO_HEADER, Latch.EXCLUSIVE);
    mtr.putInt(directory, segment.entryOffset + UndoLayout.ENTRY_LAST, number);
    segment.used = PageLayout.BODY;
    segment.lastPage = number;
    return page;
  }

  static void initUndoPage(Mtr mtr, PageRef page, int segment, int previous) {
    mtr.putInt(page, PageLayout.PREVIOUS, previous);
    mtr.putInt(page, PageLayout.NEXT, PageLayout.NO_PAGE);
    mtr.putInt(page, UndoLayout.SEGMENT, segment);
    mtr.putShort(page, UndoLayout.USED, PageLayout.BODY);
  }

  /** A record as stored in the stream. {@code body} is null if a long body has been purged. */
  record Entry(long position, long next, int kind, int flags, long trxId, byte[] body) {
    boolean isEnd() {
      return kind == UndoLayout.KIND_END;
    }

    boolean hasLongBody() {
      return (flags & UndoLayout.FLAG_LONG) != 0;
    }

    int endFlags() {
      return body[0];
    }

    boolean isRowChange() {
      return kind < UndoLayout.KIND_SUSPEND || kind > UndoLayout.KIND_END;
    }

    /** The row change, or null for another kind of record or a purged body. */
    UndoRecord record() {
      return body == null || !isRowChange() ? null : UndoRecord.decode(kind, trxId, body);
    }
  }

  /**
   * The undo record at a roll pointer, or null if that position has no record of the transaction.
   */
  public UndoRecord read(long position, long trxId) {
    Entry entry = entryOf(position, trxId);
    return entry == null ? null : wholeRecord(entry);
  }

  /** A record whose {@link UndoRecord#before} may lack its end. */
  public record Prefix(UndoRecord record, boolean cut) {}

  /** Like {@link #read}, but a long record may be cut after at least {@code bytes}. */
  public Prefix readPrefix(long position, long trxId, int bytes) {
    Entry entry = entryOf(position, trxId);
    if (entry == null) {
      return null;
    }
    if (entry.hasLongBody() && !entry.isEnd() && bytes < LongUndoBodies.length(entry.body)) {
      byte[] body = longBodies.read(entry.body, bytes);
      UndoRecord record = body == null ? null : UndoRecord.decodePrefix(entry.kind, trxId, body);
      if (record != null) {
        return new Prefix(record, body.length < LongUndoBodies.length(entry.body));
      }
    }
    UndoRecord record = wholeRecord(entry);
    return record == null ? null : new Prefix(record, false);
  }

  private UndoRecord wholeRecord(Entry stored) {
    Entry entry = withFullBody(stored);
    return entry.isEnd() ? null : entry.record();
  }

  private Entry entryOf(long position, long trxId) {
    Mtr mtr = reading();
    try {
      PageRef page = mtr.fix(PageId.of(spaceId, page(position)), Latch.SHARED);
      int at = offset(position);
      if (page.getShort(PageLayout.TYPE) != PageType.UNDO.code()
          || at < PageLayout.BODY
          || at + UndoLayout.FRAME > (page.getShort(UndoLayout.USED) & 0xffff)
          || page.getLong(at + UndoLayout.RECORD_TRX) != trxId) {
        return null;
      }
      return entry(page, at);
    } finally {
      mtr.commit();
    }
  }

  Entry withFullBody(Entry entry) {
    if (!entry.hasLongBody()) {
      return entry;
    }
    return new Entry(
        entry.position,
        entry.next,
        entry.kind,
        entry.flags,
        entry.trxId,
        longBodies.read(entry.body, Integer.MAX_VALUE));
  }

  /** Throws {@code Corruption} unless a complete record starts at the offset. */
  static int recordLength(PageRef page, int at) {
    int used = page.getShort(UndoLayout.USED) & 0xffff;
    int length = at + UndoLayout.FRAME > used ? 0 : page.getShort(at) & 0xffff;
    if (length < UndoLayout.FRAME
        || at + length > used
        || used > PageLayout.PAGE_BYTES
        || (page.getShort(at + length - 2) & 0xffff) != length) {
      throw new EngineException.Corruption(
          "undo page " + PageId.pageNo(page.pageId()) + " has no record at " + at);
    }
    return length;
  }

  private static Entry entry(PageRef page, int at) {
    int number = PageId.pageNo(page.pageId());
    int length = recordLength(page, at);
    byte[] body = new byte[length - UndoLayout.FRAME];
    page.getBytes(at + UndoLayout.RECORD_BODY, body, 0, body.length);
    return new Entry(
        position(number, at),
        position(number, at + length),
        page.getByte(at + UndoLayout.RECORD_KIND) & 0xff,
        page.getByte(at + UndoLayout.RECORD_FLAGS) & 0xff,
        page.getLong(at + UndoLayout.RECORD_TRX),
        body);
  }

  /** The record at or after the position, or null at the end of the stream. */
  Entry forward(long position, boolean fullBody) {
    long at = position;
    while (true) {
      Mtr mtr = reading();
      try {
        PageRef page = fix(mtr, page(at), PageType.UNDO, Latch.SHARED);
        if (offset(at) < (page.getShort(UndoLayout.USED) & 0xffff)) {
          if (offset(at) == PageLayout.BODY) {
            prefetch(mtr, page.getInt(PageLayout.NEXT));
          }
          Entry entry = entry(page, offset(at));
          if (!fullBody) {
            return entry;
          }
          mtr.release(page);
          return withFullBody(entry);
        }
        int next = page.getInt(PageLayout.NEXT);
        if (next == PageLayout.NO_PAGE) {
          return null;
        }
        at = position(next, PageLayout.BODY);
      } finally {
        mtr.commit();
      }
    }
  }

  /** Only the next page of a stream is known, so read-ahead stays one page ahead. */
  private void prefetch(Mtr mtr, int pageNo) {
    if (pageNo != PageLayout.NO_PAGE) {
      mtr.prefetch(new long[] {PageId.of(spaceId, pageNo)});
    }
  }

  /**
   * Loads at most {@code count} adjacent pages up to {@code last}, which may be free, and returns
   * the number of the first.
   */
  int loadUpTo(int last, int count) {
    Mtr mtr = reading();
    try {
      int pages = Math.min(count, Math.min(LOADED_TOGETHER, mtr.prefetchLimit()));
      int first = Math.max(0, last + 1 - pages);
      mtr.loadAll(
          IntStream.rangeClosed(first, last).mapToLong(no -> PageId.of(spaceId, no)).toArray());
      return first;
    } finally {
      mtr.commit();
    }
  }

  /** Loads the first of these pages together, as many as the pool allows. */
  void prefetch(IntStream pages) {
    Mtr mtr = reading();
    try {
      int limit = Math.min(LOADED_TOGETHER, mtr.prefetchLimit());
      mtr.loadAll(pages.limit(limit).sorted().mapToLong(no -> PageId.of(spaceId, no)).toArray());
    } finally {
      mtr.commit();
    }
  }

  /** The record before the position, or null at {@code limit} or at the beginning of the stream. */
  Entry backward(long position, long limit) {
    long at = position;
    while (at != limit) {
      Mtr mtr = reading();
      try {
        PageRef page = fix(mtr, page(at), PageType.UNDO, Latch.SHARED);
        if (offset(at) > PageLayout.BODY) {
          int length = page.getShort(offset(at) - 2) & 0xffff;
          if (length > offset(at) - PageLayout.BODY) {
            throw new EngineException.Corruption(
                "undo page " + page(at) + " has no record before " + offset(at));
          }
          Entry entry = entry(page, offset(at) - length);
          mtr.release(page);
          return withFullBody(entry);
        }
        int previous = page.getInt(PageLayout.PREVIOUS);
        if (previous == PageLayout.NO_PAGE) {
          return null;
        }
        mtr.release(page);
        PageRef before = fix(mtr, previous, PageType.UNDO, Latch.SHARED);
        prefetch(mtr, before.getInt(PageLayout.PREVIOUS));
        at = position(previous, before.getShort(UndoLayout.USED) & 0xffff);
      } finally {
        mtr.commit();
      }
    }
    return null;
  }

  /** Adds the pages of a stream and of the long bodies that its records refer to. */
  void addPages(UndoSegment segment, PageSet pages) {
    int page = segment.headPage();
    while (page != PageLayout.NO_PAGE && pages.add(PageId.of(spaceId, page))) {
      page = next(page, PageType.UNDO);
    }
    long at = segment.head;
    for (Entry entry = forward(at, false); entry != null; entry = forward(at, false)) {
      if (entry.hasLongBody()) {
        int body = ByteBuffer.wrap(entry.body).order(ByteOrder.LITTLE_ENDIAN).getInt(4);
        while (body != PageLayout.NO_PAGE && pages.add(PageId.of(spaceId, body))) {
          body = next(body, PageType.OVERFLOW);
        }
      }
      at = entry.next;
    }
  }

  private int next(int pageNo, PageType type) {
    Mtr mtr = reading();
    try {
      return fix(mtr, pageNo, type, Latch.SHARED).getInt(PageLayout.NEXT);
    } finally {
      mtr.commit();
    }
  }

  /** Frees the long body of a record that has been purged. */
  void purged(Entry entry) {
    awaitSpaceToContinue();
    Mtr mtr = reading();
    int first;
    try {
      PageRef page = fix(mtr, page(entry.position), PageType.UNDO, Latch.SHARED);
      first = page.getInt(offset(entry.position) + UndoLayout.RECORD_BODY + 4);
    } finally {
      mtr.commit();
    }
    longBodies.free(entry.position, first);
  }

  /**
   * Moves the segment's head to the position, and frees the pages before it. They must be purged.
   */
  void freeBefore(UndoSegment segment, long position) {
    while (segment.headPage() != page(position)) {
      try (Mtr mtr = begin()) {
        PageRef page = fix(mtr, segment.headPage(), PageType.UNDO, Latch.EXCLUSIVE);
        int next = page.getInt(PageLayout.NEXT);
        PageRef following = fix(mtr, next, PageType.UNDO, Latch.EXCLUSIVE);
        mtr.putInt(following, PageLayout.PREVIOUS, PageLayout.NO_PAGE);
        mtr.free(page);
        PageRef directory = fix(mtr, segment.entryPage, PageType.UNDO_HEADER, Latch.EXCLUSIVE);
        long head = next == page(position) ? position : position(next, PageLayout.BODY);
        mtr.putLong(directory, segment.entryOffset + UndoLayout.ENTRY_HEAD, head);
        mtr.commit();
        segment.headPageFreed(head);
      }
    }
    segment.head = position;
  }
}
