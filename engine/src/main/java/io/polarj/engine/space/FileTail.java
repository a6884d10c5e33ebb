package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * The part of a file above its high-water mark, which {@link SpaceShrinker} has lowered. Older redo
 * changes pages in that part and needs their images. The file is therefore truncated only when no
 * recovery, replica or base copy can start before {@code loweredLsn}. Any later use of such a page
 * begins by initializing it, so truncation needs no redo record, and each volume decides for
 * itself.
 *
 * @param loweredLsn where the mark was last lowered, or 0
 */
public record FileTail(int highWater, long loweredLsn) {
  private static final long UNIT_BYTES = 1 << 20;

  static FileTail of(PageRef header) {
    return new FileTail(SpaceMap.highWater(header), header.getLong(SpaceAllocator.LOWERED_LSN));
  }

  /** Reads a verified image of a tablespace's header. */
  public static FileTail of(MemorySegment header) {
    return new FileTail(
        header.get(PageBytes.INT, SpaceAllocator.HIGH_WATER),
        header.get(PageBytes.LONG, SpaceAllocator.LOWERED_LSN));
  }

  /** Whether the file is longer than its ordinary growth explains. */
  public boolean isExcessive(Tablespace space) throws IOException {
    return isExcessive(space.file().size());
  }

  public boolean isExcessive(long fileBytes) {
    return loweredLsn != 0 && fileBytes > keptBytes() + keptBytes() / 4 + UNIT_BYTES;
  }

  private long keptBytes() {
    long used = Integer.toUnsignedLong(highWater) * PageLayout.PAGE_BYTES;
    return Math.ceilDiv(used + UNIT_BYTES / 2, UNIT_BYTES) * UNIT_BYTES;
  }

  /** No page may be allocated meanwhile. No reader needs redo below {@code retainedLsn}. */
  public void truncateIfUnused(Tablespace space, long retainedLsn) throws IOException {
    if (loweredLsn <= retainedLsn && isExcessive(space)) {
      space.truncate(keptBytes());
    }
  }
}
