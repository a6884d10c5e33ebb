package io.polarj.engine.table;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.trx.TransactionTable;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Verifies that a table's trees are valid, share no page and agree with each other. Every live row
 * must have exactly its entries, and every live entry its row. Records of active transactions are
 * skipped, and delete-marked records may or may not exist. The table must not change meanwhile. Not
 * thread-safe.
 */
public final class TableCheck {
  private static final int MAX_FINDINGS = 50;
  private final TableData table;
  private final TransactionTable transactions;
  private final List<String> findings = new ArrayList<>();
  private final NavigableSet<Integer> pages = new TreeSet<>();

  public TableCheck(TableData table, TransactionTable transactions) {
    this.table = table;
    this.transactions = transactions;
  }

  /** The pages of all the table's trees. Complete only after a {@link #run} without findings. */
  public NavigableSet<Integer> pages() {
    return pages;
  }

  public List<String> run() {
    walk(table.clustered());
    table.secondaries().forEach(this::walk);
    if (findings.isEmpty()) {
      rowsHaveTheirEntries();
      table.secondaries().forEach(this::entriesHaveTheirRows);
    }
    return findings;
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

  private void walk(IndexTree index) {
    TreeCheck.Report report = index.tree().check();
    for (String finding : report.findings()) {
      findings.add(table.def().schema() + "." + table.def().name() + ": " + finding);
    }
    NavigableSet<Integer> own = new TreeSet<>(report.pages());
    own.addAll(report.overflowPages());
    for (int page : own) {
      if (!pages.add(page)) {
        findings.add(
            "page " + page + " of tablespace " + index.tree().spaceId() + " is in two trees");
      }
    }
  }

  private void rowsHaveTheirEntries() {
    IndexCursor rows = table.clustered().tree().ascending(null, null);
    while (rows.next()) {
      byte[] version = Version.checked(rows.value());
      byte[] key = rows.key();
      if (transactions.running(Version.trx(version))) {
        continue;
      }
      VersionedRow row = new VersionedRow(table, key, version);
      for (IndexTree index : table.secondaries()) {
        List<byte[]> entryKeys =
            Version.deleted(version)
                ? index.codec().obsoleteEntries(row::get, table.rowId(key))
                : index.codec().entries(row::get, table.rowId(key));
        for (byte[] entryKey : entryKeys) {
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

  private void entriesHaveTheirRows(IndexTree index) {
    IndexCursor entries = index.tree().ascending(null, null);
    while (entries.next()) {
      byte[] entry = entries.value();
      if (Version.entryDeleted(entry) || transactions.running(Version.trx(entry))) {
        continue;
      }
      byte[] entryKey = entries.key();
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
}
