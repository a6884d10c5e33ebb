package io.polarj.storage.raft.apply;

import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.EntryKind;
import io.polarj.storage.raft.log.Journal;
import io.polarj.storage.raft.log.Slot;
import java.util.ArrayList;
import java.util.List;

/**
 * The unapplied entries that a scan of {@link ApplyQueue} has passed. Decides whether a later entry
 * may overtake them (INV-RAFT-7).
 *
 * <p>An entry never overtakes a held entry that it overlaps. To overtake a missing or uncommitted
 * entry, its conflict set must also cover that index and show no overlap, because an uncommitted
 * local entry may differ from the leader's.
 */
final class UnappliedEntries {
  /**
   * Bounds a scan, in which every later entry is compared with each held one. Progress is
   * guaranteed, since the first entry never waits.
   */
  private static final int MAX_HELD = 256;

  private final Journal journal;
  private final List<EntryHeader> held = new ArrayList<>();

  /** Bit k is set if the entry k + 1 places before the next one is missing or uncommitted. */
  private long uncertain;

  /** The first missing or uncommitted index, or 0. */
  private long firstUncertain;

  /** Whether an uncertain entry lies beyond the reach of any conflict set. */
  private boolean outOfReach;

  UnappliedEntries(Journal journal) {
    this.journal = journal;
  }

  void clear() {
    held.clear();
    uncertain = 0;
    firstUncertain = 0;
    outOfReach = false;
  }

  /** Moves past an applied entry. */
  void pass() {
    outOfReach |= uncertain < 0;
    uncertain <<= 1;
  }

  /** Moves past an unapplied entry. {@code slot} is null if the entry is missing. */
  void add(long index, Slot slot) {
    pass();
    if (slot != null) {
      held.add(slot.header);
    }
    if (slot == null || !slot.committed) {
      uncertain |= 1;
      firstUncertain = firstUncertain == 0 ? index : firstUncertain;
    }
  }

  /** Whether the scan can stop. */
  boolean full() {
    return outOfReach || held.size() == MAX_HELD;
  }

  /** Whether the next entry, which is committed, must wait for an unapplied one. */
  boolean blocks(EntryHeader next) {
    if (next.kind() == EntryKind.NOOP) {
      return false;
    }
    if (firstUncertain != 0 && (!covers(next) || (uncertain & next.conflicts()) != 0)) {
      return true;
    }
    for (int i = 0; i < held.size(); i++) {
      if (held.get(i).conflictsWith(next)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the entry's conflict set covers every uncertain entry. */
  private boolean covers(EntryHeader next) {
    long beyond = next.lookBehind() == Long.SIZE ? 0 : -1L << next.lookBehind();
    return !outOfReach
        && (uncertain & beyond) == 0
        && next.segment() == journal.hard().barrierTerm()
        && firstUncertain >= journal.hard().barrierStart();
  }
}
