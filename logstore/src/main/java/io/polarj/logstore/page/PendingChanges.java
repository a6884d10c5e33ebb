package io.polarj.logstore.page;

import io.polarj.logstore.protocol.Batch;
import io.polarj.platform.Invariant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The redo between a page server's stored LSN and its applied LSN, indexed by page. A stored page
 * and these changes give every version of that page from its stored one on.
 */
final class PendingChanges {
  /** An estimate of the heap that a change takes apart from its redo. */
  private static final int CHANGE_BYTES = 64;

  private static final class Parsed implements PageFormat.Visitor {
    final List<PageChange> changes = new ArrayList<>();
    final List<Integer> drops = new ArrayList<>();
    long bytes;

    @Override
    public void change(PageChange change) {
      changes.add(change);
      bytes += CHANGE_BYTES;
    }

    @Override
    public void drop(int spaceId) {
      drops.add(spaceId);
    }
  }

  private final PageFormat format;
  private final NavigableMap<Long, Parsed> batchesByEndLsn = new TreeMap<>();
  private final Map<Long, Deque<PageChange>> byPageId = new HashMap<>();
  private final NavigableMap<Long, List<Integer>> dropsByEndLsn = new TreeMap<>();
  private long storedLsn;
  private long appliedLsn;
  private long bytes;

  PendingChanges(PageFormat format) {
    this.format = format;
  }

  void startAt(long lsn) {
    storedLsn = lsn;
    appliedLsn = lsn;
  }

  /** Every stored page has at least the changes up to this LSN. */
  long storedLsn() {
    return storedLsn;
  }

  long appliedLsn() {
    return appliedLsn;
  }

  long bytes() {
    return bytes;
  }

  /** Page operations name no previous LSN, so a gap would corrupt pages without a trace. */
  void add(Batch batch) {
    Invariant.check(
        batch.startLsn() == appliedLsn,
        "PendingChanges",
        () -> "a batch starts at LSN " + batch.startLsn() + " instead of " + appliedLsn);
    Parsed parsed = new Parsed();
    format.parse(batch, parsed);
    parsed.bytes += batch.encodedBytes();
    for (PageChange change : parsed.changes) {
      byPageId.computeIfAbsent(change.pageId(), _ -> new ArrayDeque<>(2)).add(change);
    }
    batchesByEndLsn.put(batch.endLsn(), parsed);
    if (!parsed.drops.isEmpty()) {
      dropsByEndLsn.put(batch.endLsn(), parsed.drops);
    }
    bytes += parsed.bytes;
    appliedLsn = batch.endLsn();
  }

  /** A copy of the page's changes up to the LSN, from the last that initializes it on. */
  List<PageChange> of(long pageId, long lsn) {
    List<PageChange> changes = new ArrayList<>();
    Deque<PageChange> all = byPageId.get(pageId);
    if (all == null) {
      return changes;
    }
    for (PageChange change : all) {
      if (change.endLsn() > lsn) {
        break;
      }
      if (change.initializes()) {
        changes.clear();
      }
      changes.add(change);
    }
    return changes;
  }

  /** The last batch boundary that is not after the LSN, but at least the stored LSN. */
  long boundaryAtOrBelow(long lsn) {
    return Objects.requireNonNullElse(batchesByEndLsn.floorKey(lsn), storedLsn);
  }

  Set<Long> pageIdsUpTo(long lsn) {
    Set<Long> pageIds = new TreeSet<>();
    for (Parsed batch : batchesByEndLsn.headMap(lsn, true).values()) {
      batch.changes.forEach(change -> pageIds.add(change.pageId()));
    }
    return pageIds;
  }

  Set<Integer> droppedSpaceIdsUpTo(long lsn) {
    Set<Integer> spaceIds = new TreeSet<>();
    dropsByEndLsn.headMap(lsn, true).values().forEach(spaceIds::addAll);
    return spaceIds;
  }

  /** Forgets the changes up to a batch boundary, which the store now has. */
  void markStored(long lsn) {
    while (!batchesByEndLsn.isEmpty() && batchesByEndLsn.firstKey() <= lsn) {
      Parsed batch = batchesByEndLsn.pollFirstEntry().getValue();
      bytes -= batch.bytes;
      for (PageChange change : batch.changes) {
        Deque<PageChange> changes = byPageId.get(change.pageId());
        changes.removeFirst();
        if (changes.isEmpty()) {
          byPageId.remove(change.pageId());
        }
      }
    }
    dropsByEndLsn.headMap(lsn, true).clear();
    storedLsn = lsn;
  }
}
