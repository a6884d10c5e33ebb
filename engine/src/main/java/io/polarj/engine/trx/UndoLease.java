package io.polarj.engine.trx;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A transaction's lease on a rollback segment. Confined to the transaction's thread. */
final class UndoLease {
  private final UndoSegment segment;
  private final long start;

  /** The pages after the first, numbered in stream order. */
  private final Map<Integer, Integer> laterPages = new HashMap<>();

  private int records;
  private boolean undone;
  private int longestRow;

  /** Where an interrupted rollback continues, or 0. */
  private long rollbackPosition;

  /** A position at or before the first event for the binary log, or 0 if there is none. */
  private long firstEvent;

  private RollbackProgress rollbackProgress;

  UndoLease(UndoSegment segment, long start, int records) {
    this.segment = segment;
    this.start = start;
    this.records = records;
  }

  UndoLease(UndoSegments.Loser found) {
    this(found.segment(), found.start(), found.records());
    firstEvent = start;
    longestRow = Integer.MAX_VALUE; // Unknown.
    rollbackProgress = new RollbackProgress(found);
  }

  /** What a transaction needs in order to keep writing, beyond what recovery finds. */
  record State(
      long start, long firstEvent, int longestRow, boolean undone, List<Integer> laterPages) {}

  UndoLease(UndoSegments.Loser found, State state) {
    this(found.segment(), state.start, found.records());
    firstEvent = state.firstEvent;
    longestRow = state.longestRow;
    undone = state.undone;
    state.laterPages.forEach(page -> laterPages.put(page, laterPages.size() + 1));
  }

  State state() {
    return new State(
        start,
        firstEvent,
        longestRow,
        undone,
        laterPages.keySet().stream().sorted(Comparator.comparing(laterPages::get)).toList());
  }

  /** Null unless recovery found the transaction. */
  RollbackProgress rollbackProgress() {
    return rollbackProgress;
  }

  UndoSegment segment() {
    return segment;
  }

  long start() {
    return start;
  }

  int records() {
    return records;
  }

  void added(long position) {
    records++;
    if (UndoLayout.page(position) != UndoLayout.page(start)) {
      laterPages.putIfAbsent(UndoLayout.page(position), laterPages.size() + 1);
    }
  }

  /** The length of the longest row version that a rollback reads or restores. */
  int longestRow() {
    return longestRow;
  }

  void changesRow(int length) {
    longestRow = Math.max(longestRow, length);
  }

  void addedEvents(long position) {
    added(position);
    if (firstEvent == 0) {
      firstEvent = position;
    }
  }

  long firstEvent() {
    return firstEvent;
  }

  /** Maps this transaction's undo positions to numbers that increase in stream order. */
  long order(long position) {
    return UndoLayout.position(
        laterPages.getOrDefault(UndoLayout.page(position), 0), UndoLayout.offset(position));
  }

  /** The position before which records remain to be undone. */
  long rollbackPosition() {
    return rollbackPosition == 0 ? segment.end() : rollbackPosition;
  }

  /** The records from this position on are undone, and the transaction will write no more. */
  void suspendRollback(long position) {
    rollbackPosition = position;
  }

  boolean undone() {
    return undone;
  }

  void markUndone() {
    undone = true;
  }
}
