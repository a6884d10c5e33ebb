package io.polarj.engine.lsm.compaction;

import io.polarj.engine.background.Backpressure;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.Memtable;
import io.polarj.engine.lsm.level.Shape;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what a tree flushes and compacts next, and when its writers must wait. Immutable. */
public final class CompactionPolicy {
  private static final int LEVEL0_RUNS_TO_COMPACT = 4;
  private static final int LEVEL0_RUNS_TO_THROTTLE = 12;

  /** Fewer tombstones slow no scan enough to be worth a flush or a compaction. */
  private static final int MIN_TOMBSTONES = 256;

  /** A tombstone is small, but every scan must pass it. It counts as a row of this size. */
  private static final int TOMBSTONE_WEIGHT_BYTES = 128;

  private final LsmSizes sizes;
  private final boolean cold;

  public CompactionPolicy(LsmSizes sizes) {
    this(sizes, false);
  }

  /** With {@code cold}, extents are rewritten on their way into L2. */
  CompactionPolicy(LsmSizes sizes, boolean cold) {
    this.cold = cold;
    this.sizes = sizes;
  }

  private static long weight(Memtable memtable) {
    return memtable.bytes() + memtable.tombstones() * TOMBSTONE_WEIGHT_BYTES;
  }

  boolean isFull(Memtable memtable) {
    return weight(memtable) >= sizes.memtableBytes();
  }

  /** Whether a memtable that has stopped changing should be flushed although it is not full. */
  boolean flushesWhenIdle(Memtable memtable) {
    return memtable.tombstones() >= MIN_TOMBSTONES || memtable.bytes() >= sizes.memtableBytes() / 4;
  }

  /** A writer's pause before a row, which is zero unless flushes or compactions lag. */
  long pauseNanos(Shape shape) {
    return Math.max(
        Backpressure.pauseNanos(weight(shape.active()), 2 * sizes.memtableBytes()),
        Backpressure.pauseNanos(shape.level0().size(), LEVEL0_RUNS_TO_THROTTLE));
  }

  /**
   * The most urgent compaction, if any is due. Only {@code movable} extents leave L1. In a cold
   * tree that may take long, so L0 does not wait for it.
   */
  Optional<CompactionPlan> next(Shape shape, Predicate<Extent> movable) {
    long level1Bytes = shape.level1().bytes();
    if (level0IsDue(shape) && (cold || level1Bytes <= 2 * level1Limit(shape))) {
      return Optional.of(CompactionPlan.ofLevel0(shape));
    }
    Stream<Extent> candidates = shape.level1().extents().stream();
    if (level1Bytes <= level1Limit(shape)) {
      candidates =
          candidates.filter(
              extent -> manyTombstones(extent.info().tombstones(), extent.info().records()));
    }
    return candidates
        .sorted(Comparator.comparingDouble(extent -> rewrittenPerByte(extent, shape.level2())))
        .filter(movable)
        .findFirst()
        .map(extent -> CompactionPlan.ofLevel1(shape, extent));
  }

  private static double rewrittenPerByte(Extent extent, SortedRun below) {
    return below.overlapping(extent).stream().mapToDouble(other -> other.info().bytes()).sum()
        / extent.info().bytes();
  }

  private static boolean level0IsDue(Shape shape) {
    return shape.level0().size() >= LEVEL0_RUNS_TO_COMPACT
        || shape.level0().stream().anyMatch(run -> manyTombstones(run.tombstones(), run.records()));
  }

  private static boolean manyTombstones(long tombstones, long records) {
    return tombstones >= MIN_TOMBSTONES && 4 * tombstones >= records;
  }

  /**
   * With three levels, the geometric mean of L0 and L2 gives the least write amplification. A
   * quarter of L2 bounds the space of outdated records.
   */
  private long level1Limit(Shape shape) {
    long level2 = shape.level2().bytes();
    long mean = (long) Math.sqrt((double) sizes.memtableBytes() * level2);
    return Math.max(sizes.memtableBytes() / 2, Math.min(mean, level2 / 4));
  }

  /** The bytes that must leave their level before no compaction is due. */
  long debtBytes(Shape shape) {
    long level0 =
        level0IsDue(shape) ? shape.level0().stream().mapToLong(SortedRun::bytes).sum() : 0;
    return level0 + Math.max(0, shape.level1().bytes() - level1Limit(shape));
  }

  /** Whether an extent should be merged with its neighbours when they are rewritten. */
  boolean isSmall(Extent extent) {
    return extent.info().bytes() < sizes.extentBytes() / 2
        && extent.info().rawBytes() < 4L * sizes.extentBytes();
  }

  /** Whether an extent that overlaps nothing may move to that level as it is. */
  boolean isReusable(Extent extent, ManifestEntry.State level) {
    ExtentInfo info = extent.info();
    boolean clean = info.tombstones() == 0 && info.withHeaders() <= info.records() / 2;
    return !isSmall(extent) && ((clean && !cold) || level != ManifestEntry.State.LEVEL_2);
  }
}
