package io.polarj.engine.lsm.compaction;

import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.Shape;
import io.polarj.engine.lsm.level.WriteTotals;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.TableDef;
import java.util.List;

/** Summarizes a shape for monitoring. */
public final class ShapeStatus {
  private ShapeStatus() {}

  public static LsmIndexStatus of(
      ObjectName owner, TableDef table, long indexId, Shape shape, CompactionPolicy policy) {
    WriteTotals totals = shape.manifest().totals();
    return new LsmIndexStatus(
        owner,
        table,
        table.indexes().stream().filter(index -> index.id() == indexId).findFirst().orElseThrow(),
        shape.memtableBytes(),
        List.of(
            level(shape.level0()), level(List.of(shape.level1())), level(List.of(shape.level2()))),
        shape.level2().coldBytes(),
        shape.retired().stream()
            .filter(entry -> !entry.state().isMemtable())
            .mapToLong(entry -> (long) entry.pageNos().length * PageLayout.PAGE_BYTES)
            .sum(),
        policy.debtBytes(shape),
        totals.flushedBytes(),
        totals.compactedBytes(),
        totals.reusedExtents());
  }

  private static LsmIndexStatus.Level level(List<SortedRun> runs) {
    List<ExtentInfo> extents =
        runs.stream().flatMap(run -> run.extents().stream()).map(Extent::info).toList();
    return new LsmIndexStatus.Level(
        extents.size(),
        extents.stream().mapToLong(ExtentInfo::bytes).sum(),
        extents.stream().mapToLong(ExtentInfo::rawBytes).sum(),
        extents.stream().mapToLong(ExtentInfo::records).sum(),
        extents.stream().mapToLong(ExtentInfo::tombstones).sum());
  }
}
