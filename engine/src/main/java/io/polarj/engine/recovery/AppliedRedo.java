package io.polarj.engine.recovery;

import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageId;
import io.polarj.engine.redo.GroupSections;
import io.polarj.engine.redo.RedoGroup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The redo that a replica has applied and its primary may not have flushed, with a summary of all
 * that a {@link RedoScan} would learn from it. A promotion adopts both, so its work does not depend
 * on the checkpoint age. Thread-safe.
 */
@NullMarked
public final class AppliedRedo {
  /** A logical record of the group that spans these LSNs. */
  record Logical(long startLsn, long endLsn, LogicalType type, byte[] payload) {}

  /**
   * What recovery needs to know of the redo from its checkpoint to {@code endLsn}.
   *
   * @param records in LSN order: those of files, the dictionary, statistics, timelines and current
   *     receipts, and for each kind of transaction record the one with the highest id, even if it
   *     precedes the checkpoint
   * @param lastChanges the end LSN of each changed tablespace's last change
   */
  record Summary(long endLsn, List<Logical> records, Map<Integer, Long> lastChanges) {}

  private final PendingRedo pending;
  private final Deque<Logical> schemaAndTimelines = new ArrayDeque<>();
  private final Map<LogicalType, Logical> highestIds = new EnumMap<>(LogicalType.class);
  private final Long2LongHashMap lastChanges = new Long2LongHashMap(0);

  /** The newest RECEIPT_STATE record, and each session's latest receipt after it. */
  private @Nullable Logical receiptState;

  private final Map<Long, Logical> receipts = new HashMap<>();
  private long trimmedLsn;

  public AppliedRedo(PendingRedo pending) {
    this.pending = pending;
  }

  /** Adds the next groups of the log. Throws {@code StorageFailure} if they cannot be spilled. */
  synchronized void add(GroupSections sections) {
    pending.add(sections);
    for (int number = 0; number < sections.groups().size(); number++) {
      for (int i = sections.firstPage(number); i < sections.firstPage(number + 1); i++) {
        lastChanges.put(PageId.space(sections.pageId(i)), sections.groups().get(number).endLsn());
      }
    }
    RedoGroup group = sections.groups().getLast();
    for (int i = 0; i < sections.records(); i++) {
      summarize(
          new Logical(
              group.startLsn(),
              group.endLsn(),
              LogicalType.of(sections.type(i), group.startLsn()),
              sections.payload(i)));
    }
  }

  private void summarize(Logical record) {
    switch (record.type) {
      case FILE_CREATE, FILE_DROP, DICTIONARY, STATISTICS, TIMELINE ->
          schemaAndTimelines.add(record);
      case TRX_COMMIT, TRX_ROLLBACK, TRX_STATE ->
          highestIds.merge(record.type, record, (old, next) -> id(next) > id(old) ? next : old);
      case RECEIPT -> receipts.put(id(record), record);
      case RECEIPT_STATE -> {
        receiptState = record;
        receipts.clear();
      }
      case FOREIGN, PURGE, DDL_LOCKS, LSM_SHAPE, CHANGE_BUFFER -> {
        // They notify replicas. Recovery finds the same facts in pages.
      }
    }
  }

  private static long id(Logical record) {
    return record.payload.length < Long.BYTES ? 0 : LogicalPayload.field(record.payload, 0);
  }

  /** Drops redo up to an LSN that the primary's checkpoint has reached. */
  public synchronized void dropBelow(long lsn) {
    pending.dropBelow(lsn);
    long keptLsn = Math.min(lsn, pending.startLsn());
    if (keptLsn <= trimmedLsn) {
      return;
    }
    trimmedLsn = keptLsn;
    while (!schemaAndTimelines.isEmpty() && schemaAndTimelines.getFirst().endLsn <= keptLsn) {
      schemaAndTimelines.removeFirst();
    }
    for (long spaceId : List.copyOf(lastChanges.keySet())) {
      if (lastChanges.get(spaceId) <= keptLsn) {
        lastChanges.remove(spaceId);
        pending.dropSpace((int) spaceId);
      }
    }
  }

  /** Makes the redo from a checkpoint on pending in a recovery too, as far as it is here. */
  synchronized Summary handOver(PendingRedo recovery, long checkpointLsn) {
    long endLsn = recovery.adopt(pending, checkpointLsn);
    if (endLsn == checkpointLsn) {
      return new Summary(endLsn, List.of(), Map.of());
    }
    List<Logical> records = new ArrayList<>(highestIds.values());
    schemaAndTimelines.stream().filter(it -> it.endLsn > checkpointLsn).forEach(records::add);
    if (receiptState != null) {
      records.add(receiptState);
    }
    records.addAll(receipts.values());
    records.sort(Comparator.comparingLong(Logical::endLsn));
    Map<Integer, Long> changed = new HashMap<>();
    lastChanges.forEachLong((spaceId, lsn) -> {
      if (lsn > checkpointLsn) {
        changed.put((int) spaceId, lsn);
      }
    });
    return new Summary(endLsn, records, changed);
  }

  /** Passes the groups from the LSN on to the action, in order. */
  void forEachGroup(long fromLsn, Consumer<RedoGroup> action) {
    pending.forEachGroup(fromLsn, action);
  }
}
