package io.polarj.engine.page;

import io.polarj.platform.Hashes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/** Little-endian access to pages, and the page checksum. */
public final class PageBytes {
  public static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;
  public static final ValueLayout.OfShort SHORT =
      ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  public static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  public static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private PageBytes() {}

  public static long lsn(MemorySegment page) {
    return page.get(LONG, PageLayout.LSN);
  }

  public static void setLsn(MemorySegment page, long lsn) {
    page.set(LONG, PageLayout.LSN, lsn);
  }

  /** Computes the checksum of the page's content. */
  public static int checksum(MemorySegment page) {
    return Hashes.crc32c(
        page.asSlice(PageLayout.MAGIC, PageLayout.PAGE_BYTES - PageLayout.MAGIC).asByteBuffer());
  }

  /** Fills in the checksum of a page that is about to be written. */
  public static void seal(MemorySegment page) {
    page.set(INT, PageLayout.CRC, checksum(page));
  }

  /** Describes why a page that was read is invalid. Returns null if it is valid and has this id. */
  public static String defect(MemorySegment page, long pageId) {
    int magic = page.get(SHORT, PageLayout.MAGIC) & 0xffff;
    if (magic != PageLayout.MAGIC_VALUE) {
      return "magic is 0x" + Integer.toHexString(magic);
    }
    long id = PageId.of(page.get(INT, PageLayout.SPACE), page.get(INT, PageLayout.PAGE_NO));
    if (id != pageId) {
      return "its header has the page id " + PageId.toString(id);
    }
    int expected = checksum(page);
    int found = page.get(INT, PageLayout.CRC);
    if (expected != found) {
      return "the stored checksum is 0x%08x, but the computed one is 0x%08x"
          .formatted(found, expected);
    }
    return null;
  }
}
