package io.polarj.engine.lsm.compaction;

import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.Memtable;
import io.polarj.engine.lsm.level.Shape;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Sums up the shapes of a primary's trees for SHOW STATUS. It reads no page. */
final class LsmCounters {
  private LsmCounters() {}

  static Map<String, Long> of(List<Shape> shapes, CompactionPolicy policy) {
    Map<String, ToLongFunction<Shape>> measures =
        Map.of(
            "Xengine_memtable_bytes",
                shape -> shape.memtables().stream().mapToLong(Memtable::bytes).sum(),
            "Xengine_level0_bytes",
                shape -> shape.level0().stream().mapToLong(SortedRun::bytes).sum(),
            "Xengine_level1_bytes", shape -> shape.level1().bytes(),
            "Xengine_level2_bytes", shape -> shape.level2().bytes(),
            "Xengine_cold_bytes", shape -> shape.level2().coldBytes(),
            "Xengine_uncompressed_bytes",
                shape -> shape.runs().stream().mapToLong(SortedRun::rawBytes).sum(),
            "Xengine_compaction_debt_bytes", policy::debtBytes,
            "Xengine_flushed_bytes", shape -> shape.manifest().totals().flushedBytes(),
            "Xengine_compacted_bytes", shape -> shape.manifest().totals().compactedBytes());
    Map<String, Long> counters = new TreeMap<>();
    measures.forEach(
        (name, measure) -> counters.put(name, shapes.stream().mapToLong(measure).sum()));
    return counters;
  }
}
