package io.polarj.engine.trx;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Consecutive undo records that rollback may apply in any order: they are of one kind, and of
 * different rows. A rollback therefore still frees the space of later inserts before it restores
 * longer rows. Not thread-safe.
 */
final class UndoBatch {
  private record RowKey(long tableId, ByteBuffer key) {}

  private final Map<Long, List<RowChanges.Change>> byTable = new LinkedHashMap<>();
  private final Set<RowKey> rows = new HashSet<>();
  private final int maxRecords;
  private final int maxBytes;
  private UndoRecord.Kind kind;
  private long bytes;

  UndoBatch(int maxRecords, int maxBytes) {
    this.maxRecords = maxRecords;
    this.maxBytes = maxBytes;
  }

  /** Returns false if the entry must begin the next batch. An empty batch accepts any. */
  boolean add(UndoLog.Entry entry) {
    if (!entry.isRowChange()) {
      return true;
    }
    UndoRecord record = entry.record();
    boolean fits =
        kind == null || (kind == record.kind() && rows.size() < maxRecords && bytes < maxBytes);
    if (!fits || !rows.add(new RowKey(record.tableId(), ByteBuffer.wrap(record.key())))) {
      return false;
    }
    kind = record.kind();
    bytes += entry.body().length;
    byTable
        .computeIfAbsent(record.tableId(), _ -> new ArrayList<>())
        .add(new RowChanges.Change(record, entry.position()));
    return true;
  }

  int maxRecords() {
    return maxRecords;
  }

  int records() {
    return rows.size();
  }

  long bytes() {
    return bytes;
  }

  Iterable<List<RowChanges.Change>> tables() {
    return byTable.values();
  }
}
