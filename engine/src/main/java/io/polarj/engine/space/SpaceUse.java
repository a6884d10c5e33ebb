package io.polarj.engine.space;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageLayout;

/** How the pages below a tablespace's high-water mark are divided. */
public record SpaceUse(long usedBytes, long freeBytes) {
  /** Reads only the header. */
  public static SpaceUse read(MtrSource mtrs, int spaceId) {
    Mtr mtr = mtrs.read();
    try {
      PageRef header = SpaceAllocator.header(mtr, spaceId, Latch.SHARED);
      long pages = Integer.toUnsignedLong(header.getInt(SpaceAllocator.HIGH_WATER));
      long free = Integer.toUnsignedLong(header.getInt(SpaceAllocator.FREE_PAGES));
      return new SpaceUse((pages - free) * PageLayout.PAGE_BYTES, free * PageLayout.PAGE_BYTES);
    } finally {
      mtr.commit();
    }
  }
}
