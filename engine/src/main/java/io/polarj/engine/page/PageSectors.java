package io.polarj.engine.page;

import io.polarj.pfs.file.SectorSet;

/** Masks of a page's sectors, in which bit s stands for sector s. */
public final class PageSectors {
  public static final int COUNT = PageLayout.PAGE_BYTES / SectorSet.SECTOR_BYTES;
  public static final int ALL = (1 << COUNT) - 1;

  /** The sector of the LSN and the checksum, which every change alters. */
  public static final int HEADER = 1;

  private PageSectors() {}

  /** The sectors that contain the bytes. */
  public static int of(int offset, int length) {
    int first = offset / SectorSet.SECTOR_BYTES;
    int end = Math.ceilDiv(offset + length, SectorSet.SECTOR_BYTES);
    return (1 << end) - (1 << first);
  }
}
