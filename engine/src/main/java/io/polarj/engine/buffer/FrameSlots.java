package io.polarj.engine.buffer;

import io.polarj.engine.page.PageLayout;
import io.polarj.platform.memory.CacheMemory;
import java.lang.foreign.Arena;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the slots of a pool's memory to its frames. A pool shrinks by evicting its coldest pages,
 * and by moving the remaining pages of its last slots into theirs. A page that moves keeps its
 * frame, and thus its place in the page table, the LRU list and the flush list.
 *
 * <p>One thread at a time may change the slots, and any thread may read them.
 */
@NullMarked
final class FrameSlots {
  private final CacheMemory memory;
  private volatile AtomicReferenceArray<@Nullable Frame> frames = new AtomicReferenceArray<>(0);
  private final AtomicInteger count = new AtomicInteger();
  private volatile int target;

  /** The slots from this one on have no frame, and take no memory. */
  private int end;

  FrameSlots(Arena arena) {
    memory = new CacheMemory(arena, PageLayout.PAGE_BYTES);
  }

  /** Exceeds the target while the pool shrinks. */
  int count() {
    return count.get();
  }

  int target() {
    return target;
  }

  /** Descends, as the frames do when they move, so that it misses none. */
  void forEach(Consumer<Frame> action) {
    AtomicReferenceArray<@Nullable Frame> all = frames;
    for (int slot = all.length() - 1; slot >= 0; slot--) {
      Frame frame = all.get(slot);
      if (frame != null) {
        action.accept(frame);
      }
    }
  }

  /** Creates the frames that are missing below the new target. */
  void retarget(int wanted, Consumer<Frame> created) {
    if (wanted > frames.length()) {
      AtomicReferenceArray<@Nullable Frame> larger = new AtomicReferenceArray<>(wanted);
      forEach(frame -> larger.set(frame.slot, frame));
      frames = larger;
    }
    end = Math.max(end, wanted);
    for (int slot = target; slot < wanted; slot++) {
      if (frames.get(slot) == null) {
        Frame frame = new Frame(memory.slot(slot));
        frame.slot = slot;
        frames.set(slot, frame);
        count.incrementAndGet();
        created.accept(frame);
      }
    }
    target = wanted;
  }

  /** Removes the caller's free frame if it lies beyond the target, and returns whether it did. */
  boolean removeIfSurplus(Frame free) {
    boolean surplus = free.slot >= target;
    if (surplus) {
      vacate(free.slot);
    }
    return surplus;
  }

  private void vacate(int slot) {
    frames.set(slot, null);
    count.decrementAndGet();
  }

  /**
   * Empties the slots beyond the target, except those of fixed pages, and releases their memory.
   *
   * @param evict supplies a free frame, or null to end this pass
   * @param unused takes back a free frame
   */
  void shrink(Supplier<@Nullable Frame> evict, Consumer<Frame> unused) {
    for (int slot = end - 1; slot >= target; ) {
      Frame last = frames.get(slot);
      if (last == null) {
        slot--;
        continue;
      }
      Frame free = evict.get();
      if (free == null) {
        break;
      }
      if (!removeIfSurplus(free) && !tryMove(last, free)) {
        unused.accept(free);
        slot--;
      }
    }
    releaseEmptyEnd();
  }

  /** The free frame ceases to exist. Fails unless the frame has an unfixed page. */
  private boolean tryMove(Frame frame, Frame free) {
    if (!frame.tryTake()) {
      return false;
    }
    int vacated = frame.slot;
    frame.moveInto(free);
    frames.set(frame.slot, frame);
    frame.open(0);
    vacate(vacated);
    return true;
  }

  private void releaseEmptyEnd() {
    int before = end;
    while (frames.get(end - 1) == null) {
      end--;
    }
    if (end < before) {
      memory.discardFrom(end);
    }
  }
}
