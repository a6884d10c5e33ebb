package io.polarj.engine.lock;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.page.PageId;
import io.polarj.engine.schema.PartitionName;

/**
 * A slot of a latched leaf, valid while the latch is held. The slot after the last record is the
 * supremum: it has a null key and represents the gap at the end of the page. {@code writer} is the
 * transaction id stored in the record, and may be 0 for a request that covers only the gap.
 */
public record LockTarget(LockedIndex index, long pageId, int slot, byte[] key, long writer) {
  /** The target for a lock on the gap before that slot. */
  public static LockTarget gap(LockedIndex index, long pageId, int slot) {
    return new LockTarget(index, pageId, slot, null, 0);
  }

  LockReport.Lock describe(RowLockMode mode) {
    return key == null
        ? describe(mode.label.replace(",GAP", ""), "supremum pseudo-record")
        : describe(mode.label, index.describeKey(key));
  }

  /** For a record that has not been read. */
  LockReport.Lock describeWithoutKey(RowLockMode mode) {
    return describe(mode.label, null);
  }

  private LockReport.Lock describe(String label, String data) {
    PartitionName leaf = PartitionName.of(index.table());
    return new LockReport.Lock(
        index.table().schema(),
        index.table().name(),
        index.def().name(),
        label,
        index.tree().spaceId() + ":" + PageId.pageNo(pageId) + ":" + slot,
        data,
        leaf == null ? null : leaf.partition(),
        leaf == null ? null : leaf.subpartition());
  }
}
