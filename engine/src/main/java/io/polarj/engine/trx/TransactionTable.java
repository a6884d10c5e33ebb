package io.polarj.engine.trx;

import io.polarj.platform.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * Decides whether a transaction had ended at an LSN. Its end LSN is that of the mini-transaction
 * that commits it. A rollback ends the same way after its last change is undone. Readers treat it
 * as a commit, since it has restored the earlier state.
 *
 * <p>A window holds the end LSNs of the recent transactions: those that its <i>base</i> view does
 * not see. It answers for every LSN from the base on. {@link #prune} advances the base regardless
 * of old snapshots, and leaves a {@link ReadView} for each that it passes. The table's size
 * therefore does not depend on the age of any snapshot.
 *
 * <p>Reads are lock-free. Ids are assigned and ended under this object's monitor. An end LSN is
 * stored before {@link #newestEnd} reaches it, so a snapshot at that LSN finds it.
 */
public final class TransactionTable {
  /** The window advances by this many transactions, and keeps at least as many. */
  public static final int WINDOW_STEP = 8192;

  /** The end LSN of a transaction that has not ended. */
  private static final long ACTIVE = 0;

  /** Stands for the end LSN of a transaction that the base sees. */
  private static final long ANCIENT = 1;

  private static final int SEGMENT_BITS = 10;
  private static final int SEGMENT = 1 << SEGMENT_BITS;

  /**
   * The end LSNs above the base.
   *
   * @param stragglers one slot per id that the base lists as active
   * @param segments one slot per id from the base's next id on
   */
  private record Window(
      ReadView base, AtomicLongArray stragglers, AtomicLongArray[] segments, ReadViews older) {
    int segmentOf(long id) {
      return (int) ((id >>> SEGMENT_BITS) - (base.nextId() >>> SEGMENT_BITS));
    }

    long endLsn(long id) {
      if (id < base.nextId()) {
        int straggler = base.indexOfActive(id);
        return straggler < 0 ? ANCIENT : stragglers.get(straggler);
      }
      int segment = segmentOf(id);
      // On a replica, an id beyond the window has not been seen to end.
      return segment < segments.length ? segments[segment].get((int) id & (SEGMENT - 1)) : ACTIVE;
    }

    void end(long id, long lsn) {
      if (id < base.nextId()) {
        stragglers.set(base.indexOfActive(id), lsn);
      } else {
        segments[segmentOf(id)].set((int) id & (SEGMENT - 1), lsn);
      }
    }

    boolean endedBy(long id, long lsn) {
      if (lsn < base.lsn()) {
        return older.floor(lsn).sees(id);
      }
      long end = endLsn(id);
      return end != ACTIVE && end <= lsn;
    }

    /** The LSN must lie between the base and the newest snapshot. */
    ReadView viewAt(long lsn) {
      long next = base.nextId() + (long) segments.length * SEGMENT;
      while (next > base.nextId() && !endedBy(next - 1, lsn)) {
        next--;
      }
      LongStream candidates =
          LongStream.concat(LongStream.of(base.activeIds()), LongStream.range(base.nextId(), next));
      return new ReadView(lsn, next, candidates.filter(id -> !endedBy(id, lsn)).toArray());
    }
  }

  /** The active transactions and the next id at one moment. */
  record State(long nextId, List<Long> activeIds) {}

  private final Object pruning = new Object();
  private volatile Window window;
  private volatile long newestEnd;
  private long nextId;
  private State lastState;
  private long ends;

  /** The end LSN that completed the latest step. */
  private long stepLsn;

  /** That of the step before it, to which the base may advance. */
  private volatile long nextBaseLsn;

  /**
   * Creates a table in which only {@code activeIds} are active at the LSN and {@code nextId} is the
   * next id. It knows nothing about lower LSNs.
   */
  public TransactionTable(long nextId, List<Long> activeIds, long lsn) {
    reset(nextId, activeIds, lsn);
  }

  /** Restarts from a logged state. There must be no concurrent readers. */
  public synchronized void reset(long next, List<Long> activeIds, long lsn) {
    lastState = new State(next, activeIds.stream().sorted().toList());
    long[] active = lastState.activeIds.stream().mapToLong(Long::longValue).toArray();
    nextId = next;
    newestEnd = Math.max(lsn, ANCIENT);
    window =
        new Window(
            new ReadView(newestEnd, next, active),
            new AtomicLongArray(active.length),
            new AtomicLongArray[0],
            ReadViews.NONE);
  }

  /** Assigns the id of a new active transaction. */
  public synchronized long begin() {
    long id = nextId;
    observe(id);
    return id;
  }

  /**
   * Records that an id exists. On a replica, all new ids up to it count as active until they end.
   */
  private void observe(long id) {
    if (id < nextId) {
      return;
    }
    nextId = id + 1;
    Window w = window;
    int needed = w.segmentOf(id) + 1;
    if (needed > w.segments.length) {
      AtomicLongArray[] grown = Arrays.copyOf(w.segments, needed);
      for (int i = w.segments.length; i < needed; i++) {
        grown[i] = new AtomicLongArray(SEGMENT);
      }
      window = new Window(w.base, w.stragglers, grown, w.older);
    }
  }

  /** On a replica: the transaction has written undo, and counts as active until it ends. */
  synchronized void observeWriter(long id) {
    observe(id);
  }

  /** Whether the transaction had committed or rolled back at {@code knownLsn(lsn)}. */
  public boolean endedBy(long id, long lsn) {
    return window.endedBy(id, lsn);
  }

  /**
   * The highest LSN, up to the given one, at which the ended transactions are known. For a recent
   * LSN and for an open snapshot, that is the LSN itself.
   */
  public long knownLsn(long lsn) {
    Window w = window;
    return lsn < w.base.lsn() ? w.older.floor(lsn).lsn() : lsn;
  }

  public boolean running(long id) {
    return window.endLsn(id) == ACTIVE;
  }

  /** Records a commit or rollback. Calls must be in LSN order. */
  public synchronized void end(long id, long lsn) {
    observe(id);
    if (window.base.sees(id)) {
      return;
    }
    window.end(id, lsn);
    newestEnd = Math.max(newestEnd, lsn);
    if (++ends % WINDOW_STEP == 0) {
      nextBaseLsn = stepLsn;
      stepLsn = lsn;
    }
  }

  /**
   * Applies a logged state. Transactions that it does not list as active left no changes, and end
   * here.
   */
  public synchronized void reconcile(long next, List<Long> activeIds, long lsn) {
    observe(next - 1);
    Set<Long> running = new HashSet<>(activeIds);
    for (long id : state().activeIds) {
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

  /**
   * The state to log. It must be atomic, because {@link #reconcile} treats every lower id that is
   * not listed as ended. Commits wait meanwhile, so it skips the ids that it has seen to end.
   */
  synchronized State state() {
    LongStream candidates =
        LongStream.concat(
            lastState.activeIds.stream().mapToLong(Long::longValue),
            LongStream.range(lastState.nextId, nextId));
    lastState = new State(nextId, candidates.filter(this::running).boxed().toList());
    return lastState;
  }

  /**
   * Advances the window if a step is due. The answers for the open snapshots and for the purge
   * horizon do not change. A replica does not purge, and passes {@code Long.MAX_VALUE}.
   */
  public void prune(Snapshots snapshots, long horizon) {
    synchronized (pruning) {
      // Read first: a snapshot that the list below misses is at least this new.
      long baseLsn = Math.min(nextBaseLsn, snapshots.current());
      Window w = window;
      if (baseLsn <= w.base.lsn()) {
        return;
      }
      NavigableSet<Long> needed = snapshots.openLsns();
      needed.add(horizon);
      List<ReadView> passed = new ArrayList<>(List.of(w.base));
      needed.subSet(w.base.lsn(), baseLsn).forEach(lsn -> passed.add(w.viewAt(lsn)));
      rebase(w.viewAt(baseLsn), w.older.update(passed, needed, horizon));
    }
  }

  /** The view at the newest end. */
  synchronized ReadView newestView() {
    State state = state();
    return new ReadView(
        newestEnd, state.nextId, state.activeIds.stream().mapToLong(Long::longValue).toArray());
  }

  /** The view of an open snapshot. */
  ReadView viewOf(long snapshot) {
    Window w = window;
    ReadView view = snapshot < w.base.lsn() ? w.older.floor(snapshot) : w.viewAt(snapshot);
    Invariant.check(view.lsn() == snapshot, "TransactionTable", "an open snapshot has no view");
    return view;
  }

  /** Learns the view of an open snapshot from an earlier primary, before purge has started. */
  void learnSnapshot(ReadView view, Snapshots snapshots) {
    synchronized (pruning) {
      rebase(window.base, window.older.update(List.of(view), snapshots.openLsns(), 0));
    }
  }

  /** Learns the view of the purge horizon, which may precede this table's first LSN. */
  void learnHorizon(ReadView horizon, Snapshots snapshots) {
    synchronized (pruning) {
      if (knownLsn(horizon.lsn()) != horizon.lsn()) {
        rebase(
            window.base,
            window.older.update(List.of(horizon), snapshots.openLsns(), horizon.lsn()));
      }
    }
  }

  private synchronized void rebase(ReadView base, ReadViews older) {
    Window w = window;
    window =
        new Window(
            base,
            new AtomicLongArray(LongStream.of(base.activeIds()).map(w::endLsn).toArray()),
            Arrays.copyOfRange(w.segments, w.segmentOf(base.nextId()), w.segments.length),
            older);
  }
}
