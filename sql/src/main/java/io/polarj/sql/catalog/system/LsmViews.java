package io.polarj.sql.catalog.system;

import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.PartitionName;

/** The rows of information_schema.XENGINE_INDEXES: one for each LSM tree. */
record LsmViews(EngineAdmin engine) {
  VirtualTable table() {
    return VirtualTable.named("XENGINE_INDEXES")
        .namedRows(_ -> engine.lsmIndexes().stream().map(LsmViews::row));
  }

  private static Row row(LsmIndexStatus status) {
    PartitionName partition = status.table().extension(PartitionName.class);
    ObjectName name = status.owner();
    long stored = status.total(LsmIndexStatus.Level::bytes);
    long raw = status.total(LsmIndexStatus.Level::rawBytes);
    Row row =
        Row.of("TABLE_SCHEMA", name.schema())
            .and("TABLE_NAME", name.table())
            .and("PARTITION_NAME", partition == null ? null : partition.partition())
            .and("SUBPARTITION_NAME", partition == null ? null : partition.subpartition())
            .and("INDEX_NAME", status.index().name())
            .and("MEMTABLE_BYTES", status.memtableBytes())
            .and("COLD_BYTES", status.coldBytes())
            .and("RETIRED_BYTES", status.retiredBytes())
            .and("RECORDS", status.total(LsmIndexStatus.Level::records))
            .and("TOMBSTONES", status.total(LsmIndexStatus.Level::tombstones))
            .and("UNCOMPRESSED_BYTES", raw)
            .and("COMPRESSION_RATIO", ratio(raw, stored))
            .and("COMPACTION_DEBT_BYTES", status.compactionDebtBytes())
            .and("FLUSHED_BYTES", status.flushedBytes())
            .and("COMPACTED_BYTES", status.compactedBytes())
            .and("REUSED_EXTENTS", status.reusedExtents())
            .and(
                "WRITE_AMPLIFICATION",
                ratio(status.flushedBytes() + status.compactedBytes(), status.flushedBytes()));
    for (int level = 0; level < status.levels().size(); level++) {
      row.and("L" + level + "_EXTENTS", status.levels().get(level).extents())
          .and("L" + level + "_BYTES", status.levels().get(level).bytes());
    }
    return row;
  }

  private static Double ratio(long dividend, long divisor) {
    return divisor == 0 ? null : (double) dividend / divisor;
  }
}
