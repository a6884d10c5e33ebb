package io.polarj.engine.lsm.lock;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The row locks of recovered transactions in one cold tree. Restoring them reads the cold store,
 * which a primary's start must not depend on. Each is kept with the range of keys that it may
 * protect, and is restored by the first statement that locks or writes in that range. Thread-safe,
 * except that all steps are added before the first statement.
 */
public final class PostponedLocks {
  /** Bound while a step runs, whose own accesses restore nothing. */
  private static final ScopedValue<Boolean> RESTORING = ScopedValue.newInstance();

  private record Region(byte[] low, byte[] high, Queue<Runnable> steps) {}

  /** By their lowest key. They do not overlap. */
  private final NavigableMap<byte[], Region> regions = new ConcurrentSkipListMap<>(Keys::compare);

  /** The step is repeated until it returns normally, possibly by several threads at once. */
  public void add(KeyBounds guarded, Runnable step) {
    byte[] low = Objects.requireNonNullElse(guarded.low(), Keys.LOWEST);
    Region merged = new Region(low, guarded.high(), new ConcurrentLinkedQueue<>(List.of(step)));
    for (Region other : overlapping(low, guarded.high())) {
      regions.remove(other.low);
      other.steps.addAll(merged.steps);
      merged =
          new Region(
              Keys.compare(other.low, merged.low) < 0 ? other.low : merged.low,
              Keys.higherHigh(other.high, merged.high),
              other.steps);
    }
    regions.put(merged.low, merged);
  }

  /** Returns when all locks that concern the key are in place. */
  public void restore(byte[] key) {
    if (!regions.isEmpty()) {
      restore(new KeyBounds(key, Keys.successor(key)));
    }
  }

  /** Returns when all locks that concern the range are in place. */
  public void restore(KeyBounds range) {
    for (Region region : due(range)) {
      for (Runnable step = region.steps.peek(); step != null; step = region.steps.peek()) {
        ScopedValue.where(RESTORING, true).run(step);
        region.steps.remove(step);
      }
      regions.remove(region.low);
    }
  }

  /** Whether {@link #restore(KeyBounds)} has anything to do. */
  public boolean concern(KeyBounds range) {
    return !due(range).isEmpty();
  }

  private List<Region> due(KeyBounds range) {
    return regions.isEmpty() || RESTORING.isBound()
        ? List.of()
        : overlapping(range.low(), range.high());
  }

  private List<Region> overlapping(byte[] low, byte[] high) {
    byte[] from = Objects.requireNonNullElse(regions.floorKey(low), low);
    return regions.tailMap(from, true).values().stream()
        .takeWhile(region -> Keys.below(region.low, high))
        .filter(region -> Keys.below(low, region.high))
        .toList();
  }
}
