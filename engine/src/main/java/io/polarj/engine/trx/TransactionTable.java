package io.polarj.engine.trx;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Maps transaction ids to their end LSNs. The end LSN is that of the mini-transaction that commits
 * the transaction. A rollback ends the same way after its last change is undone. Readers treat it
 * as a commit, since it has restored the earlier state.
 *
 * <p>Ids increase. From {@code low} on, a window has one slot per id, which holds the end LSN or
 * {@link #ACTIVE}. Every id below {@code low} ended before all open snapshots ({@link #ANCIENT}),
 * except for the <i>stragglers</i>, which were still active when the window advanced or the table
 * was created.
 *
 * <p>Reads are lock-free. Ids are assigned and ended under this object's monitor. An end LSN is
 * stored before {@link #newestEnd} reaches it, so a snapshot at that LSN finds it.
 */
public final class TransactionTable {
  /** The end LSN of a transaction that has not ended. */
  public static final long ACTIVE = 0;

  /** The end LSN of a transaction that every snapshot sees. */
  public static final long ANCIENT = 1;

  private static final int SEGMENT_BITS = 10;
  private static final int SEGMENT = 1 << SEGMENT_BITS;

  private record Window(
      long low, long firstSegment, AtomicLongArray[] segments, Map<Long, Long> stragglers) {}

  private volatile Window window;
  private volatile long newestEnd;
  private long nextId;
  private int active;

  /**
   * Creates a table in which only {@code activeIds} are active and {@code nextId} is the next id.
   */
  public TransactionTable(long nextId, List<Long> activeIds, long lsn) {
    reset(nextId, activeIds, lsn);
  }

  /** Restarts from a logged state. There must be no concurrent readers. */
  public synchronized void reset(long next, List<Long> activeIds, long lsn) {
    Map<Long, Long> stragglers = new ConcurrentHashMap<>();
    for (long id : activeIds) {
      stragglers.put(id, ACTIVE);
    }
    long firstSegment = next >>> SEGMENT_BITS;
    AtomicLongArray first = new AtomicLongArray(SEGMENT);
    window = new Window(next, firstSegment, new AtomicLongArray[] {first}, stragglers);
    nextId = next;
    active = activeIds.size();
    newestEnd = Math.max(lsn, ANCIENT);
  }

  /** Assigns the id of a new active transaction. */
  public synchronized long begin() {
    long id = nextId++;
    cover(id);
    active++;
    return id;
  }

  /**
   * Records that an id exists. On a replica, all new ids up to it count as active until they end.
   */
  public synchronized void observe(long id) {
    if (id >= nextId) {
      cover(id);
      active += (int) (id + 1 - nextId);
      nextId = id + 1;
    }
  }

  private void cover(long id) {
    Window w = window;
    int needed = (int) ((id >>> SEGMENT_BITS) - w.firstSegment) + 1;
    if (needed > w.segments.length) {
      AtomicLongArray[] grown = Arrays.copyOf(w.segments, needed);
      for (int i = w.segments.length; i < needed; i++) {
        grown[i] = new AtomicLongArray(SEGMENT);
      }
      window = new Window(w.low, w.firstSegment, grown, w.stragglers);
    }
  }

  /** The end LSN of that transaction, {@link #ACTIVE} or {@link #ANCIENT}. */
  public long endLsn(long id) {
    Window w = window;
    if (id < w.low) {
      if (w.stragglers.isEmpty()) {
        return ANCIENT;
      }
      Long end = w.stragglers.get(id);
      return end == null ? ANCIENT : end;
    }
    int segment = (int) ((id >>> SEGMENT_BITS) - w.firstSegment);
    // On a replica, an id beyond the window belongs to a transaction that has not been seen to end.
    return segment < w.segments.length
        ? w.segments[segment].get((int) (id & (SEGMENT - 1)))
        : ACTIVE;
  }

  public boolean running(long id) {
    return endLsn(id) == ACTIVE;
  }

  /** Records a commit or rollback. Calls must be in LSN order. */
  public synchronized void end(long id, long lsn) {
    observe(id);
    Window w = window;
    if (id < w.low) {
      if (!w.stragglers.containsKey(id)) {
        return;
      }
      w.stragglers.put(id, lsn);
    } else {
      w.segments[(int) ((id >>> SEGMENT_BITS) - w.firstSegment)].set(
          (int) (id & (SEGMENT - 1)), lsn);
    }
    active--;
    newestEnd = Math.max(newestEnd, lsn);
  }

  /**
   * Applies a logged state. Transactions that it does not list as active left no changes, and end
   * here.
   */
  public synchronized void reconcile(long next, List<Long> activeIds, long lsn) {
    if (next > nextId) {
      observe(next - 1);
    }
    java.util.Set<Long> running = new java.util.HashSet<>(activeIds);
    for (long id : activeIds()) {
      if (id < next && !running.contains(id)) {
        end(id, lsn);
      }
    }
  }

  /**
   * Lets snapshots advance to the LSN. Every earlier commit and rollback must have been recorded.
   */
  synchronized void advance(long lsn) {
    newestEnd = Math.max(newestEnd, lsn);
  }

  /** The newest published end LSN. The table contains every commit and rollback up to it. */
  public long newestEnd() {
    return newestEnd;
  }

  public synchronized long nextId() {
    return nextId;
  }

  public synchronized int activeCount() {
    return active;
  }

  /** The active transactions and the next id at one moment. */
  record State(long nextId, List<Long> activeIds) {}

  /**
   * The state to log. It must be atomic, because {@link #reconcile} treats every lower id that is
   * not listed as ended.
   */
  synchronized State state() {
    return new State(nextId, activeIds());
  }

  private List<Long> activeIds() {
    List<Long> ids = new ArrayList<>();
    Window w = window;
    w.stragglers.forEach((id, end) -> {
      if (end == ACTIVE) {
        ids.add(id);
      }
    });
    ids.sort(null);
    for (long id = w.low; id < nextId; id++) {
      if (running(id)) {
        ids.add(id);
      }
    }
    return ids;
  }

  /** Adds a transaction that ended before this table was created. Call it before any read. */
  public synchronized void addRecovered(long id, long endLsn) {
    if (id < window.low) {
      window.stragglers.put(id, endLsn);
    }
  }

  /** Forgets the transactions that ended at or below the oldest snapshot. */
  public synchronized void prune(long oldestSnapshot) {
    Window w = window;
    int drop = 0;
    while (drop + 1 < w.segments.length
        && (w.firstSegment + drop + 1) << SEGMENT_BITS <= nextId
        && droppable(w, drop, oldestSnapshot)) {
      long first = Math.max(w.low, (w.firstSegment + drop) << SEGMENT_BITS);
      for (long id = first; id < (w.firstSegment + drop + 1) << SEGMENT_BITS; id++) {
        if (w.segments[drop].get((int) (id & (SEGMENT - 1))) == ACTIVE) {
          w.stragglers.put(id, ACTIVE);
        }
      }
      drop++;
    }
    w.stragglers.values().removeIf(end -> end != ACTIVE && end <= oldestSnapshot);
    if (drop > 0) {
      long firstSegment = w.firstSegment + drop;
      window =
          new Window(
              Math.max(w.low, firstSegment << SEGMENT_BITS),
              firstSegment,
              Arrays.copyOfRange(w.segments, drop, w.segments.length),
              w.stragglers);
    }
  }

  private static boolean droppable(Window w, int segment, long oldestSnapshot) {
    int running = 0;
    long base = (w.firstSegment + segment) << SEGMENT_BITS;
    for (int i = 0; i < SEGMENT; i++) {
      long end = w.segments[segment].get(i);
      if (base + i >= w.low && (end == ACTIVE ? ++running > 64 : end > oldestSnapshot)) {
        return false;
      }
    }
    return true;
  }
}
