package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.IndexStore.Revision;
import io.polarj.engine.trx.RowChanges.Change;
import io.polarj.engine.trx.RowChanges.Inserts;
import io.polarj.engine.trx.UndoRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Undoes one transaction's changes of different rows of a table. Keys are sorted per index, so each
 * leaf is latched and logged once. Entries are undone before their row, so after a crash the row
 * still leads to the remaining ones. Used once, by one thread.
 */
final class TableUndo {
  private static final int STEP_KEYS = 256;
  private static final int STEP_ROW_BYTES = 256 << 10;
  private static final long MAX_ENTRY_BYTES = 8 << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 64;
  private static final Comparator<Revision> KEY_ORDER =
      Comparator.comparing(Revision::key, Arrays::compareUnsigned);

  /** The pending changes of one secondary index. */
  private record Entries(List<byte[]> removed, List<Revision> marked, List<Revision> restored) {}

  /** A row that still has the version which its change wrote. */
  private record Found(Change change, int bytes, int addedRows) {}

  private final TableData table;
  private final IndexStore rows;
  private final boolean removesInserts;
  private final Runnable beforeStep;
  private final UnaryOperator<byte[]> mark;
  private final UnaryOperator<byte[]> restore;
  private final IdentityHashMap<IndexTree, Entries> entries = new IdentityHashMap<>(4);
  private final List<Found> found = new ArrayList<>();
  private long entryBytes;

  TableUndo(TableData table, long trxId, Inserts inserts, Runnable beforeStep) {
    this.table = table;
    this.rows = table.clustered().tree();
    // A removal moves the slots of a locked range, whose other records may be cold.
    this.removesInserts = inserts == Inserts.REMOVE && !table.isCold();
    this.beforeStep = beforeStep;
    // A row change can fail before it reaches an entry. Rollback leaves such an entry alone:
    // another
    // transaction may have locked it, and the transaction id would be a conflicting implicit lock.
    byte[] marked = Version.entry(trxId, Version.DELETED);
    byte[] live = Version.entry(trxId, 0);
    this.mark = entry -> isLive(entry) ? marked : entry;
    this.restore = entry -> isLive(entry) ? entry : live;
  }

  private static boolean isLive(byte[] entry) {
    return entry != null && !Version.entryDeleted(entry);
  }

  void run(List<Change> changes) {
    List<Change> sorted =
        changes.stream()
            .filter(change -> !rows.isSettled(change.key()))
            .sorted(Comparator.comparing(Change::key, Arrays::compareUnsigned))
            .toList();
    inSteps(sorted, this::find);
    undoEntries();
    for (int from = 0, to = 0; from < found.size(); from = to) {
      for (long bytes = 0; to < found.size() && to - from < STEP_KEYS && bytes < STEP_ROW_BYTES; ) {
        bytes += found.get(to++).bytes;
      }
      beforeStep.run();
      undoRows(found.subList(from, to));
    }
  }

  private <T> void inSteps(List<T> items, Consumer<List<T>> step) {
    for (int from = 0; from < items.size(); from += STEP_KEYS) {
      beforeStep.run();
      step.accept(items.subList(from, Math.min(items.size(), from + STEP_KEYS)));
    }
  }

  private void find(List<Change> changes) {
    rows.getAll(
        changes.stream().map(Change::key).toList(),
        (version, i) -> collect(changes.get(i), Version.checked(version)));
    if (entryBytes > MAX_ENTRY_BYTES) {
      undoEntries();
    }
  }

  private void collect(Change change, byte[] version) {
    if (!wrote(change, version)) {
      return;
    }
    UndoRecord record = change.record();
    byte[] previous = Version.before(version, record);
    long rowId = table.rowId(record.key());
    for (IndexTree index : table.secondaries()) {
      if (removes(change)) {
        Row row = table.rows().row(version, Version.HEADER);
        index
            .codec()
            .obsoleteEntries(row::get, rowId)
            .forEach(key -> entries(index, key).removed.add(key));
      } else if (record.kind() == UndoRecord.Kind.INSERT || record.indexesChanged()) {
        EntryChange done =
            EntryChange.between(
                index, liveEntries(index, previous, rowId), liveEntries(index, version, rowId));
        done.added().forEach(key -> entries(index, key).marked.add(new Revision(key, mark)));
        done.removed().forEach(key -> entries(index, key).restored.add(new Revision(key, restore)));
      }
    }
    int bytes = Math.max(version.length, previous == null ? 0 : previous.length);
    found.add(new Found(change, bytes, (exists(previous) ? 1 : 0) - (exists(version) ? 1 : 0)));
  }

  private static boolean wrote(Change change, byte[] version) {
    return version != null
        && Version.pointer(version) == change.rollPointer()
        && Version.trx(version) == change.record().trxId();
  }

  private boolean removes(Change change) {
    return removesInserts && change.record().kind() == UndoRecord.Kind.INSERT;
  }

  private static boolean exists(byte[] version) {
    return version != null && !Version.deleted(version);
  }

  private List<byte[]> liveEntries(IndexTree index, byte[] version, long rowId) {
    return exists(version)
        ? index.codec().entries(table.rows().row(version, Version.HEADER)::get, rowId)
        : List.of();
  }

  /** Accounts for a key that the caller adds. */
  private Entries entries(IndexTree index, byte[] key) {
    entryBytes += ENTRY_OVERHEAD_BYTES + key.length;
    return entries.computeIfAbsent(
        index, _ -> new Entries(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
  }

  /** Restoring comes last, so that a unique key never has two live entries. */
  private void undoEntries() {
    entries.forEach((index, pending) -> {
      pending.removed.sort(Arrays::compareUnsigned);
      inSteps(pending.removed, keys -> index.tree().removeAll(keys, (_, _) -> true));
      for (List<Revision> revisions : List.of(pending.marked, pending.restored)) {
        revisions.sort(KEY_ORDER);
        inSteps(revisions, index.tree()::reviseAll);
      }
    });
    entries.clear();
    entryBytes = 0;
  }

  private void undoRows(List<Found> step) {
    List<byte[]> removed = new ArrayList<>();
    List<Revision> restored = new ArrayList<>();
    for (Found row : step) {
      if (removes(row.change)) {
        removed.add(row.change.key());
      } else {
        restored.add(new Revision(row.change.key(), version -> undone(row.change, version)));
      }
    }
    rows.removeAll(removed, (_, _) -> true);
    rows.reviseAll(restored);
    table.counters().rows.add(step.stream().mapToLong(Found::addedRows).sum());
  }

  private static byte[] undone(Change change, byte[] version) {
    byte[] previous = Version.before(version, change.record());
    return previous != null
        ? previous
        : Version.withHeader(
            version, change.record().trxId(), change.rollPointer(), Version.DELETED);
  }
}
