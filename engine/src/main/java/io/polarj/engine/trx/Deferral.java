package io.polarj.engine.trx;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A transaction's part in deferred writing: its own {@link DeferredWrites}, and the tables whose
 * secondary entries it observes (see {@link EntryGates}). The transaction's thread uses it. Workers
 * of a parallel scan may open reads too, but never of a table with deferred writes.
 */
public final class Deferral {
  /** Bounds the memory of a statement that writes to many partitions. */
  private static final int MAX_BATCHES = 64;

  private final EntryGates gates;
  private final Set<DeferredWrites> writes = new LinkedHashSet<>(0);
  private boolean writing;
  private volatile Set<Long> observedTables = Set.of();

  Deferral(EntryGates gates) {
    this.gates = gates;
  }

  /** Registers changes that are not yet written. Those of another group are written first. */
  public void defer(DeferredWrites next) {
    if (!writes.contains(next)) {
      if (writes.size() == MAX_BATCHES || (pending() && !first().group().equals(next.group()))) {
        write();
      }
      writes.add(next);
    }
  }

  private DeferredWrites first() {
    return writes.iterator().next();
  }

  /** Whether there are deferred changes that are not being written right now. */
  boolean pending() {
    return !writes.isEmpty() && !writing;
  }

  /** Writes the deferred changes if some belong to that table. */
  public void write(long tableId) {
    if (pending() && writes.stream().anyMatch(batch -> batch.tableId() == tableId)) {
      write();
    }
  }

  void write() {
    while (pending()) {
      DeferredWrites batch = first();
      try {
        whileWriting(batch::write);
      } finally {
        writes.remove(batch);
      }
    }
  }

  /** Runs work that writes deferred changes. Its own savepoints and lock waits write nothing. */
  public void whileWriting(Runnable work) {
    writing = true;
    try {
      work.run();
    } finally {
      writing = false;
    }
  }

  void discard() {
    writes.forEach(DeferredWrites::discard);
    writes.clear();
  }

  /** To be called before locking secondary entries of the table, or reading uncommitted ones. */
  public void observeEntries(long tableId) {
    if (!observedTables.contains(tableId)) {
      addObservedTable(tableId);
    }
    gates.applyQueues(tableId);
  }

  private synchronized void addObservedTable(long tableId) {
    Set<Long> tables = new HashSet<>(observedTables);
    if (tables.add(tableId)) {
      gates.addObserver(tableId);
      observedTables = tables;
    }
  }

  Set<Long> observedTables() {
    return observedTables;
  }

  public boolean othersObserveEntries(long tableId) {
    int observers = gates.observers(tableId);
    return observers > 1 || (observers == 1 && !observedTables.contains(tableId));
  }

  /** The transaction has released its row locks. */
  void end() {
    observedTables.forEach(gates::removeObserver);
  }
}
