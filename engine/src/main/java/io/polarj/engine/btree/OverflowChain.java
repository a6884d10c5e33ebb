package io.polarj.engine.btree;

import static io.polarj.engine.mtr.PageChain.PAGES_PER_MTR;
import static io.polarj.engine.page.PageLayout.BODY;
import static io.polarj.engine.page.PageLayout.NEXT;
import static io.polarj.engine.page.PageLayout.NO_PAGE;
import static io.polarj.engine.page.PageLayout.PAGE_BYTES;
import static io.polarj.engine.page.PageLayout.PREVIOUS;
import static io.polarj.engine.page.PageLayout.TYPE;
import static io.polarj.engine.page.PageLayout.TYPE_HEADER;

import io.polarj.engine.api.LongReads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageChain;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageType;
import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Stores each long value in a chain of pages that only its leaf record refers to. The record holds
 * {u32 bytes, u32 first page, u32 crc32c}. Each page has {u64 index id, u32 bytes, u32 position} in
 * its type header.
 *
 * <p>A chain is written before its record, last page first and in separate mini-transactions. It is
 * freed after its record is gone. In between it is detached ({@link PageChain}). A chain is read
 * under the leaf's latch. A change within the first page replaces only that page.
 */
final class OverflowChain {
  static final int REFERENCE_BYTES = 12;
  static final int PAGE_DATA = PAGE_BYTES - BODY;
  static final int MAX_VALUE = 64 << 20;
  private static final int LENGTH = TYPE_HEADER + 8;
  private static final int POSITION = TYPE_HEADER + 12;

  /** Shorter values log no more than a page split. TRUNCATE must be able to store its table. */
  private static final int MAX_UNTHROTTLED_PAGES = 4;

  private final TreeContext tree;

  OverflowChain(TreeContext tree) {
    this.tree = tree;
  }

  /**
   * Writes the value to a detached chain and returns its reference. If this throws, the pages have
   * been freed.
   */
  byte[] write(byte[] value) {
    int pages = (value.length + PAGE_DATA - 1) / PAGE_DATA;
    int next = NO_PAGE;
    try {
      for (int end = pages; end > 0; end -= Math.min(PAGES_PER_MTR, end)) {
        int from = Math.max(0, end - PAGES_PER_MTR);
        next =
            pages <= MAX_UNTHROTTLED_PAGES
                ? writePart(value, from, end, next)
                : writeLargePart(value, from, end, next);
      }
    } catch (RuntimeException e) {
      freeFrom(next);
      throw e;
    }
    return reference(value, next);
  }

  private int writeLargePart(byte[] value, int from, int end, int next) {
    return tree.mtrs()
        .largeStep((long) (end - from) * PAGE_BYTES, () -> writePart(value, from, end, next));
  }

  private static byte[] reference(byte[] value, int firstPage) {
    return ByteBuffer.allocate(REFERENCE_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(value.length)
        .putInt(firstPage)
        .putInt(Hashes.crc32c(value))
        .array();
  }

  /** Whether two values need chains that differ in their first page at most. */
  static boolean sameTail(byte[] a, byte[] b) {
    int head = Math.min(a.length, PAGE_DATA);
    return a.length == b.length && Arrays.equals(a, head, a.length, b, head, b.length);
  }

  /**
   * Writes a new first page for a value with the {@link #sameTail}, and returns the new reference.
   * The caller frees the old page in a later mtr, which replicas before release 0.7 need.
   */
  byte[] replaceHead(Mtr mtr, byte[] reference, byte[] value) {
    PageRef old = mtr.fix(tree.page(first(reference)), Latch.SHARED);
    int next = old.getInt(NEXT);
    mtr.release(old);
    PageRef page = mtr.allocate(tree.spaceId(), PageType.OVERFLOW);
    fill(mtr, page, value, 0, next);
    mtr.detach(tree.page(first(reference)));
    return reference(value, PageId.pageNo(page.pageId()));
  }

  /** Frees the page that {@link #replaceHead} has replaced. */
  void freeHead(byte[] reference) {
    try (Mtr mtr = tree.mtrs().begin()) {
      mtr.free(mtr.fix(tree.page(first(reference)), Latch.EXCLUSIVE));
      mtr.commit();
    }
  }

  private void fill(Mtr mtr, PageRef page, byte[] value, int position, int next) {
    int offset = position * PAGE_DATA;
    int length = Math.min(PAGE_DATA, value.length - offset);
    mtr.putInt(page, PREVIOUS, NO_PAGE);
    mtr.putInt(page, NEXT, next);
    mtr.putLong(page, TYPE_HEADER, tree.indexId());
    mtr.putInt(page, LENGTH, length);
    mtr.putInt(page, POSITION, position);
    mtr.putBytes(page, BODY, value, offset, length);
  }

  private int writePart(byte[] value, int from, int to, int next) {
    Mtr mtr = tree.mtrs().begin();
    List<PageRef> pages = new ArrayList<>();
    try {
      for (int i = from; i < to; i++) {
        pages.add(allocate(mtr, pages));
      }
      int first = PageId.pageNo(pages.get(0).pageId());
      for (int i = from; i < to; i++) {
        int following = i + 1 == to ? next : PageId.pageNo(pages.get(i + 1 - from).pageId());
        fill(mtr, pages.get(i - from), value, i, following);
      }
      PageChain.prepend(mtr, tree.page(first), next);
      mtr.commit();
      return first;
    } finally {
      mtr.close();
    }
  }

  /** If the volume is full, frees the pages already allocated for this part. */
  private PageRef allocate(Mtr mtr, List<PageRef> before) {
    try {
      return mtr.allocate(tree.spaceId(), PageType.OVERFLOW);
    } catch (EngineException.NoSpace e) {
      before.forEach(mtr::free);
      mtr.commit();
      throw e;
    }
  }

  static int length(byte[] reference) {
    return ByteBuffer.wrap(reference).order(ByteOrder.LITTLE_ENDIAN).getInt(0);
  }

  static int first(byte[] reference) {
    return ByteBuffer.wrap(reference).order(ByteOrder.LITTLE_ENDIAN).getInt(4);
  }

  /** Reads the value, and passes each page number of the chain to {@code pageSeen}. */
  byte[] read(Mtr mtr, byte[] reference, IntConsumer pageSeen) {
    return read(mtr, reference, IndexStore.WHOLE, pageSeen);
  }

  /** Reads only the pages that hold the first {@code bytes} of the value. */
  byte[] readPrefix(Mtr mtr, byte[] reference, int bytes) {
    return read(mtr, reference, bytes, _ -> {});
  }

  private byte[] read(Mtr mtr, byte[] reference, int bytes, IntConsumer pageSeen) {
    int length = length(reference);
    int pageNo = first(reference);
    if (length < 0 || length > MAX_VALUE) {
      throw tree.corrupt(tree.page(pageNo), "overflow chain of " + length + " bytes");
    }
    byte[] value =
        LongReads.allocate(
            Math.min(length, Math.ceilDiv(Math.min(bytes, length), PAGE_DATA) * PAGE_DATA));
    int position = 0;
    for (int at = 0; at < value.length; position++) {
      long pageId = tree.page(pageNo);
      if (pageNo == NO_PAGE) {
        throw tree.corrupt(pageId, "overflow chain ends after " + at + " of " + length + " bytes");
      }
      PageRef page = mtr.fix(pageId, Latch.SHARED);
      check(page, position, Math.min(PAGE_DATA, length - at));
      int count = page.getInt(LENGTH);
      page.getBytes(BODY, value, at, count);
      pageSeen.accept(pageNo);
      pageNo = page.getInt(NEXT);
      mtr.release(page);
      at += count;
    }
    int stored = ByteBuffer.wrap(reference).order(ByteOrder.LITTLE_ENDIAN).getInt(8);
    if (value.length == length && Hashes.crc32c(value) != stored) {
      throw tree.corrupt(tree.page(first(reference)), "overflow chain fails its checksum");
    }
    return value;
  }

  private void check(PageRef page, int position, int length) {
    if ((page.getShort(TYPE) & 0xffff) != PageType.OVERFLOW.code()
        || page.getLong(TYPE_HEADER) != tree.indexId()
        || page.getInt(POSITION) != position
        || page.getInt(LENGTH) != length) {
      throw tree.corrupt(page.pageId(), "is not page " + position + " of an overflow chain");
    }
  }

  /** The mini-transaction has stored the reference in a record. */
  void attach(Mtr mtr, byte[] reference) {
    mtr.attach(tree.page(first(reference)));
  }

  /** The mini-transaction has removed the reference from its record. */
  void detach(Mtr mtr, byte[] reference) {
    mtr.detachChain(tree.page(first(reference)));
  }

  /** Frees a detached chain. */
  void free(byte[] reference) {
    freeFrom(first(reference));
  }

  private void freeFrom(int first) {
    PageChain.free(tree.mtrs()::begin, tree.spaceId(), first);
  }
}
