package io.polarj.engine.lsm.compaction;

import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The input of one compaction.
 *
 * @param sources the runs to merge into the target, newest first
 * @param below the run under the target, for which tombstones must be kept
 */
record CompactionPlan(
    List<SortedRun> sources, ManifestEntry.State level, SortedRun target, SortedRun below) {
  /** A compaction that brings the tree closer to having only L2. */
  static Optional<CompactionPlan> any(Shape shape, Predicate<Extent> movable) {
    return shape.level0().isEmpty()
        ? shape.level1().extents().stream()
            .filter(movable)
            .findFirst()
            .map(extent -> ofLevel1(shape, extent))
        : Optional.of(ofLevel0(shape));
  }

  static CompactionPlan ofLevel0(Shape shape) {
    return new CompactionPlan(
        shape.level0(), ManifestEntry.State.LEVEL_1, shape.level1(), shape.level2());
  }

  static CompactionPlan ofLevel1(Shape shape, Extent extent) {
    return new CompactionPlan(
        List.of(new SortedRun(List.of(extent))),
        ManifestEntry.State.LEVEL_2,
        shape.level2(),
        SortedRun.EMPTY);
  }
}
