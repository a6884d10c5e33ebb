package io.polarj.engine.buffer;

import io.polarj.engine.page.PageLayout;
import io.polarj.platform.memory.CacheMemory;
import java.lang.foreign.Arena;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the slots of a pool's memory to its frames. A frame is created when it is first needed,
 * so an empty pool costs little at any size. A pool shrinks by evicting its coldest pages, and by
 * moving the remaining pages of its last slots into theirs. A page that moves keeps its frame, and
 * thus its place in the page table, the LRU list and the flush list.
 *
 * <p>Thread-safe, but only one thread at a time may change the target or shrink.
 */
@NullMarked
@SuppressWarnings("NonAtomicVolatileUpdate") // The fields are updated under the monitor.
final class FrameSlots {
  private final CacheMemory memory;
  private volatile AtomicReferenceArray<@Nullable Frame> frames = new AtomicReferenceArray<>(0);
  private volatile int target;
  private volatile int existing;

  /** The number of slots below the target that have no frame. */
  private volatile int vacant;

  /** The slots from this one on have no frame, and take no memory. */
  private volatile int end;

  /** No slot below this one is vacant. */
  private int searchFrom;

  FrameSlots(Arena arena) {
    memory = new CacheMemory(arena, PageLayout.PAGE_BYTES);
  }

  /** Includes the frames that can still be created. Exceeds the target while the pool shrinks. */
  synchronized int count() {
    return existing + vacant;
  }

  int existing() {
    return existing;
  }

  int vacant() {
    return vacant;
  }

  int target() {
    return target;
  }

  /** Descends, as the frames do when they move, so that it misses none. */
  void forEach(Consumer<Frame> action) {
    for (int slot = end - 1; slot >= 0; slot--) {
      Frame frame = frames.get(slot);
      if (frame != null) {
        action.accept(frame);
      }
    }
  }

  synchronized void retarget(int wanted) {
    if (wanted > frames.length()) {
      AtomicReferenceArray<@Nullable Frame> larger = new AtomicReferenceArray<>(wanted);
      forEach(frame -> larger.set(frame.slot, frame));
      frames = larger;
    }
    vacant += wanted > target ? emptySlots(target, wanted) : -emptySlots(wanted, target);
    searchFrom = Math.min(searchFrom, wanted);
    target = wanted;
  }

  private int emptySlots(int from, int to) {
    int empty = to - from;
    for (int slot = from; slot < Math.min(to, end); slot++) {
      empty -= frames.get(slot) == null ? 0 : 1;
    }
    return empty;
  }

  /** A new free frame, or null if no slot is vacant. A full pool takes no lock here. */
  @Nullable Frame create() {
    return vacant == 0 ? null : fillLowestVacancy();
  }

  private synchronized @Nullable Frame fillLowestVacancy() {
    if (vacant == 0) {
      return null;
    }
    while (frames.get(searchFrom) != null) {
      searchFrom++;
    }
    Frame frame = new Frame(memory.slot(searchFrom));
    frame.slot = searchFrom;
    frames.set(frame.slot, frame);
    end = Math.max(end, frame.slot + 1);
    existing++;
    vacant--;
    return frame;
  }

  /**
   * Empties the slots beyond the target, except those of fixed pages, and releases their memory.
   *
   * @param claimIfFree takes this frame off the free list, or returns false
   * @param evict supplies a free frame, or null to end this pass
   * @param unused takes back a free frame
   */
  void shrink(
      Predicate<Frame> claimIfFree, Supplier<@Nullable Frame> evict, Consumer<Frame> unused) {
    for (int slot = end - 1; slot >= target; ) {
      Frame last = frames.get(slot);
      if (last == null) {
        slot--;
        continue;
      }
      Frame free = claimIfFree.test(last) ? last : evict.get();
      if (free == null) {
        break;
      }
      if (free.slot >= target) {
        vacate(free.slot);
      } else if (!tryMove(last, free)) {
        unused.accept(free);
        slot--;
      }
    }
    releaseEmptyEnd();
  }

  private synchronized void vacate(int slot) {
    frames.set(slot, null);
    existing--;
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

  private synchronized void releaseEmptyEnd() {
    int before = end;
    while (end > 0 && frames.get(end - 1) == null) {
      end--;
    }
    memory.discard(end, before);
  }
}
