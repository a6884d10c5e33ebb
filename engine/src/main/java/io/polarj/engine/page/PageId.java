package io.polarj.engine.page;

/** Page ids: a tablespace id and a page number packed into a long, so that they need no object. */
public final class PageId {
  public static final long NONE = -1L;

  private PageId() {}

  public static long of(int spaceId, int pageNo) {
    return ((long) spaceId << 32) | (pageNo & 0xffffffffL);
  }

  public static int space(long pageId) {
    return (int) (pageId >>> 32);
  }

  public static int pageNo(long pageId) {
    return (int) pageId;
  }

  public static String toString(long pageId) {
    return pageId == NONE ? "none" : space(pageId) + ":" + Integer.toUnsignedString(pageNo(pageId));
  }
}
