package io.polarj.engine.table;

import io.polarj.engine.btree.CheckListener;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.trx.TransactionTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Verifies that a table's trees are valid, share no page and agree with each other. Every live row
 * must have exactly its entries, and every live entry its row. Records of active transactions are
 * skipped, and delete-marked records may or may not exist. The table must not change meanwhile. Not
 * thread-safe.
 *
 * <p>One walk of each tree compares the entries by {@link KeySums}. Only if those differ, a second
 * scan looks up the suspected entries to name the wrong ones.
 */
public final class TableCheck {
  private static final int MAX_FINDINGS = 50;

  private record Secondary(IndexTree index, KeySums sums) {}

  private final TableData table;
  private final TransactionTable transactions;
  private final List<String> findings = new ArrayList<>();
  private final PageSet pages = new PageSet();
  private final LongConsumer bytesRead;

  public TableCheck(TableData table, TransactionTable transactions, LongConsumer bytesRead) {
    this.bytesRead = bytesRead;
    this.table = table;
    this.transactions = transactions;
  }

  /** The pages of all the table's trees. Complete only after a {@link #run} without findings. */
  public PageSet pages() {
    return pages;
  }

  public List<String> run() {
    List<Secondary> secondaries =
        table.secondaries().stream().map(index -> new Secondary(index, new KeySums())).toList();
    walk(table.clustered(), (key, version) -> addExpected(secondaries, key, version));
    for (Secondary secondary : secondaries) {
      walk(
          secondary.index,
          (key, entry) -> {
            if (isCommittedAndLive(entry)) {
              secondary.sums.addActual(key);
            }
          });
    }
    List<Secondary> differing = secondaries.stream().filter(each -> !each.sums.match()).toList();
    if (findings.isEmpty() && !differing.isEmpty()) {
      rowsHaveTheirEntries(differing);
      differing.forEach(each -> entriesHaveTheirRows(each.index, each.sums));
    }
    return findings;
  }

  private boolean isCommittedAndLive(byte[] entry) {
    return !Version.entryDeleted(entry) && !transactions.running(Version.trx(entry));
  }

  private void addExpected(List<Secondary> secondaries, byte[] key, byte[] version) {
    if (Version.deleted(Version.checked(version)) || transactions.running(Version.trx(version))) {
      return;
    }
    VersionedRow row = new VersionedRow(table, key, version);
    for (Secondary secondary : secondaries) {
      KeyCodec codec = secondary.index.codec();
      for (byte[] entryKey : codec.entries(row::get, table.rowId(key))) {
        secondary.sums.addExpected(entryKey);
        if (!Arrays.equals(codec.clusteredKey(entryKey), key)) {
          secondary.sums.suspect(entryKey); // The row's columns contradict its key.
        }
      }
    }
  }

  private void report(IndexTree index, byte[] key, String what) {
    if (findings.size() < MAX_FINDINGS) {
      findings.add(
          table.def().schema()
              + "."
              + table.def().name()
              + "."
              + index.def().name()
              + " key "
              + HexFormat.of().formatHex(key)
              + ": "
              + what);
    }
  }

  private void walk(IndexTree index, BiConsumer<byte[], byte[]> records) {
    CheckListener listener =
        new CheckListener() {
          @Override
          public void record(byte[] key, byte[] value) {
            records.accept(key, value);
          }

          @Override
          public void advanced(long bytes) {
            bytesRead.accept(bytes);
          }
        };
    TreeCheck.Report report = index.tree().check(listener);
    for (String finding : report.findings()) {
      findings.add(table.def().schema() + "." + table.def().name() + ": " + finding);
    }
    report.allPages().stream()
        .filter(pageId -> !pages.add(pageId))
        .limit(MAX_FINDINGS)
        .forEach(pageId -> findings.add("page " + PageId.toString(pageId) + " is in two trees"));
  }

  private void rowsHaveTheirEntries(List<Secondary> secondaries) {
    IndexCursor rows = table.clustered().tree().ascending(null, null);
    while (next(rows)) {
      byte[] version = Version.checked(rows.value());
      byte[] key = rows.key();
      if (transactions.running(Version.trx(version))) {
        continue;
      }
      VersionedRow row = new VersionedRow(table, key, version);
      for (Secondary secondary : secondaries) {
        IndexTree index = secondary.index;
        List<byte[]> entryKeys =
            Version.deleted(version)
                ? index.codec().obsoleteEntries(row::get, table.rowId(key))
                : index.codec().entries(row::get, table.rowId(key));
        for (byte[] entryKey : entryKeys) {
          if (!secondary.sums.mayDiffer(entryKey)) {
            continue;
          }
          byte[] entry = index.tree().get(entryKey);
          boolean live = entry != null && !Version.entryDeleted(entry);
          if (entry != null && transactions.running(Version.trx(entry))) {
            continue;
          }
          if (live == Version.deleted(version)) {
            report(index, entryKey, live ? "entry of a deleted row" : "row without its entry");
          }
        }
      }
    }
  }

  private void entriesHaveTheirRows(IndexTree index, KeySums sums) {
    IndexCursor entries = index.tree().ascending(null, null);
    while (next(entries)) {
      byte[] entryKey = entries.key();
      if (!isCommittedAndLive(entries.value()) || !sums.mayDiffer(entryKey)) {
        continue;
      }
      byte[] key = index.codec().clusteredKey(entryKey);
      byte[] version = Version.checked(table.clustered().tree().get(key));
      if (version == null) {
        report(index, entryKey, "entry without a row");
        continue;
      }
      if (transactions.running(Version.trx(version))) {
        continue;
      }
      VersionedRow row = new VersionedRow(table, key, version);
      if (Version.deleted(version) || !index.codec().isEntryOf(entryKey, row, table.rowId(key))) {
        report(index, entryKey, "entry of a row that has another key");
      }
    }
  }

  private boolean next(IndexCursor cursor) {
    boolean found = findings.size() < MAX_FINDINGS && cursor.next();
    if (found) {
      bytesRead.accept(cursor.key().length);
    }
    return found;
  }
}
