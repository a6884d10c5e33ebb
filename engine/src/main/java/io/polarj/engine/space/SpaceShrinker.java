package io.polarj.engine.space;

import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Lowers the high-water mark of a mostly free tablespace while it is in use. The free list is moved
 * into {@link WithheldPages}, so new pages come from the start of the file and its end drains.
 * {@link FileTail} truncates the file later.
 *
 * <p>The primary must never read a page after freeing it. That holds for undo, but not for tables,
 * whose cursors and buffered changes remember leaves. One thread at a time.
 */
public final class SpaceShrinker {
  /** Shrinking begins when this many pages, and half of the tablespace, are free. */
  private static final int MIN_FREE_PAGES = 256;

  /** Shrinking ends when fewer free pages remain. */
  private static final int KEPT_PAGES = 64;

  private static final int PAGES_PER_MTR = 32;

  private final int spaceId;
  private final MtrSource mtrs;
  private final SpaceAllocator allocator;
  private final WithheldPages withheld;
  private TraceList.Hold hold = TraceList.Hold.NONE;

  public SpaceShrinker(int spaceId, MtrSource mtrs, SpaceAllocator allocator) {
    this.spaceId = spaceId;
    this.mtrs = mtrs;
    this.allocator = allocator;
    this.withheld = allocator.withheld();
  }

  /**
   * Shrinks as far as currently possible. {@code vacate} asks the owner of the pages to move off
   * those from a page number on.
   */
  public void run(IntConsumer vacate, BooleanSupplier yields) {
    if (!withheld.active()) {
      if (!isMostlyFree()) {
        return;
      }
      hold = allocator.traceList().hold(spaceId);
      withheld.begin(spaceId);
    }
    do {
      if (yields.getAsBoolean()) {
        return;
      }
    } while (withholdFreePages());
    vacate.accept(read(SpaceAllocator.HIGH_WATER) - withheld.size() + KEPT_PAGES / 2);
    lowerHighWater();
    if (withheld.size() < KEPT_PAGES) {
      finish();
    }
  }

  private boolean isMostlyFree() {
    int free = read(SpaceAllocator.FREE_PAGES);
    return free >= MIN_FREE_PAGES && free >= read(SpaceAllocator.HIGH_WATER) / 2;
  }

  private int read(int field) {
    Mtr mtr = mtrs.read();
    try {
      return SpaceAllocator.header(mtr, spaceId, Latch.SHARED).getInt(field);
    } finally {
      mtr.commit();
    }
  }

  /** Takes some pages off the free list. Returns whether there were any. */
  private boolean withholdFreePages() {
    LongStream.Builder taken = LongStream.builder();
    int count = 0;
    try (Mtr mtr = mtrs.begin()) {
      PageRef header = SpaceAllocator.header(mtr, spaceId, Latch.EXCLUSIVE);
      int next = SpaceMap.firstFree(header);
      for (; next != PageLayout.NO_PAGE && count < PAGES_PER_MTR; count++) {
        taken.add(PageId.of(spaceId, next));
        next = SpaceAllocator.nextFree(mtr, PageId.of(spaceId, next));
      }
      if (count > 0) {
        SpaceAllocator.unlink(mtr, header, count, next);
      }
      taken.build().forEach(withheld::offer);
      mtr.commit();
    }
    return count > 0;
  }

  private void lowerHighWater() {
    try (Mtr mtr = mtrs.begin()) {
      PageRef header = SpaceAllocator.header(mtr, spaceId, Latch.EXCLUSIVE);
      int highWater = SpaceMap.highWater(header);
      int lowered = withheld.cutTail(highWater, KEPT_PAGES);
      if (lowered < highWater) {
        mtr.putInt(header, SpaceAllocator.HIGH_WATER, lowered);
        mtr.stampLsn(header, SpaceAllocator.LOWERED_LSN);
      }
      mtr.commit();
    }
  }

  /** The lowest page becomes the head of the free list. */
  private void finish() {
    BitSet rest = withheld.end();
    for (int page = rest.length() - 1; page >= 0; page = rest.previousSetBit(page - 1)) {
      allocator.reclaim(PageId.of(spaceId, page));
    }
    hold.release();
    hold = TraceList.Hold.NONE;
  }

  /** For a shutdown. Returns false if too many pages are withheld, which then stay leaked. */
  public boolean tryFinish() {
    boolean few = withheld.size() <= MIN_FREE_PAGES;
    if (few) {
      finish();
    }
    return few;
  }

  /** The numbers of the pages that are free but not on the free list. */
  public IntStream withheldPages() {
    return withheld.copy().stream();
  }
}
