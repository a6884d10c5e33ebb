package io.polarj.engine.lsm.extent;

import io.polarj.engine.api.LongReads;
import io.polarj.engine.lsm.block.BlockSource;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.Arrays;

/**
 * The bytes of an extent, packed across pages. The type header of each page has {u64 index id, u64
 * extent id, u32 position}, so a reader detects a page that has been freed or reused. Immutable.
 */
final class ExtentPages implements BlockSource {
  static final int PAGE_DATA = PageLayout.PAGE_BYTES - PageLayout.BODY;

  private static final int INDEX_ID = PageLayout.TYPE_HEADER;
  private static final int EXTENT_ID = PageLayout.TYPE_HEADER + 8;
  private static final int POSITION = PageLayout.TYPE_HEADER + 16;

  private final TreeLocation tree;
  private final long extentId;
  private final int[] pageNos;

  ExtentPages(TreeLocation tree, long extentId, int[] pageNos) {
    this.tree = tree;
    this.extentId = extentId;
    this.pageNos = pageNos;
  }

  /** Writes the page at that position of an extent's bytes, and returns its number. */
  static int writePage(TreeLocation tree, long extentId, byte[] bytes, int position) {
    try (Mtr mtr = tree.mtrs().begin()) {
      PageRef page = mtr.allocate(tree.spaceId(), PageType.LSM_EXTENT);
      mtr.putLong(page, INDEX_ID, tree.indexId());
      mtr.putLong(page, EXTENT_ID, extentId);
      mtr.putInt(page, POSITION, position);
      int offset = position * PAGE_DATA;
      mtr.putBytes(
          page, PageLayout.BODY, bytes, offset, Math.min(PAGE_DATA, bytes.length - offset));
      mtr.commit();
      return PageId.pageNo(page.pageId());
    }
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public byte[] read(int offset, int length) {
    byte[] bytes = LongReads.allocate(length);
    Mtr mtr = tree.mtrs().read();
    try {
      for (int done = 0; done < length; ) {
        int inPage = (offset + done) % PAGE_DATA;
        int count = Math.min(length - done, PAGE_DATA - inPage);
        PageRef page = fix(mtr, (offset + done) / PAGE_DATA);
        page.getBytes(PageLayout.BODY + inPage, bytes, done, count);
        mtr.release(page);
        done += count;
      }
    } finally {
      mtr.commit();
    }
    return bytes;
  }

  private PageRef fix(Mtr mtr, int position) {
    if (position >= pageNos.length) {
      throw tree.corrupt("extent " + extentId + " has no page " + position);
    }
    PageRef page = mtr.fix(tree.page(pageNos[position]), Latch.SHARED);
    if (page.getShort(PageLayout.TYPE) != PageType.LSM_EXTENT.code()
        || page.getLong(INDEX_ID) != tree.indexId()
        || page.getLong(EXTENT_ID) != extentId
        || page.getInt(POSITION) != position) {
      throw tree.corrupt(
          "page %d is not page %d of extent %d".formatted(pageNos[position], position, extentId));
    }
    return page;
  }

  @Override
  public void prefetch(int offset, int length) {
    Mtr mtr = tree.mtrs().read();
    try {
      int first = offset / PAGE_DATA;
      int end = Math.min(pageNos.length, Math.ceilDiv(offset + length, PAGE_DATA));
      mtr.prefetch(
          Arrays.stream(pageNos, first, end)
              .limit(mtr.prefetchLimit())
              .mapToLong(tree::page)
              .toArray());
    } finally {
      mtr.commit();
    }
  }
}
