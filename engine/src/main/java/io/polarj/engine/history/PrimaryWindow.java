package io.polarj.engine.history;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.clock.DatabaseClock;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.trx.EndListener.TimedEnd;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.PastSnapshot;
import io.polarj.engine.trx.ReadView;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the history on the primary, moves the window and holds purge at its start. Thread-safe;
 * the monitor serializes the changes.
 *
 * <p>Points are stored after the commits that they list. The END records in undo carry the same
 * times, so the next primary rebuilds the points that a crash has lost. Startup reads only the two
 * ends of the window.
 */
@NullMarked
public final class PrimaryWindow extends FlashbackWindow implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryWindow.class);

  /** Keeps {@code NOW()} minus the window readable, although it is rounded down to a second. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private static final long MIN_HALVED_BYTES = 1 << 20;
  private static final Duration IDLE_PAUSE = Duration.ofHours(1);

  /** The previous primary's ends after its last point, up to an LSN and before a time. */
  private record Tail(HistoryPoint after, long lsn, long micros) {}

  private final Kernel kernel;
  private final Transactions transactions;
  private final DatabaseClock clock;
  private final BackgroundThread thread;
  private volatile WindowState state;

  // Null while the window is off.
  private volatile @Nullable CommitJournal journal;
  private volatile @Nullable ReadView oldestView;

  private volatile @Nullable HistoryPoint newest;
  private @Nullable Tail tail;

  /** Must be created before any transaction ends. */
  public PrimaryWindow(
      Kernel kernel,
      Transactions transactions,
      Dictionary dictionary,
      CatalogCache catalog,
      DatabaseClock clock) {
    super(dictionary, catalog);
    this.kernel = kernel;
    this.transactions = transactions;
    this.clock = clock;
    thread = kernel.threads().retrying("flashback", this::step);
    state = rows.state();
    if (state.limits().enabled()) {
      resume();
    }
  }

  /** The newest time in a stored point or END record. */
  public static long usedMicros(Dictionary dictionary, UndoSegments segments) {
    return usedMicros(new HistoryRows(dictionary.tree()), segments);
  }

  private static long usedMicros(HistoryRows rows, UndoSegments segments) {
    return Math.max(rows.lastMicros(rows.state()), segments.newestEndMicros());
  }

  private void resume() {
    HistoryPoint last = rows.last(state).orElse(null);
    long micros = Math.max(now(), usedMicros(rows, transactions.segments()) + 1);
    oldestView = rows.first(state).map(point -> point.viewAt(state.oldestMicros())).orElse(null);
    long lsn = openJournal(() -> micros, last == null ? 0 : last.bytesAfter()).view().lsn();
    tail = last == null ? null : new Tail(last, lsn, micros);
    newest = last;
  }

  /** Returns the start of the new journal. */
  private PastSnapshot openJournal(LongSupplier startMicros, long bytesBefore) {
    return transactions.betweenEnds(view -> {
      long micros = startMicros.getAsLong();
      journal = new CommitJournal(this::now, micros, view, bytesBefore);
      transactions.endListener(journal);
      if (oldestView == null) {
        oldestView = view;
      }
      return new PastSnapshot(micros, view);
    });
  }

  private long now() {
    return clock.nowMicros();
  }

  public void start() {
    thread.start();
  }

  /** The view that purge must not pass; empty while the window is off. */
  public Optional<ReadView> oldestView() {
    return Optional.ofNullable(oldestView);
  }

  @Override
  public void configure(Limits limits) {
    if (limits.equals(state.limits()) || (!limits.enabled() && !state.limits().enabled())) {
      return;
    }
    if (!kernel.formatLevel().atLeast(FormatLevel.V0_4)) {
      throw new EngineException.UpgradeRequired("a flashback window", FormatLevel.V0_4);
    }
    apply(limits);
    thread.wake();
    kernel.redo().flush();
  }

  private synchronized void apply(Limits limits) {
    if (!limits.enabled()) {
      save(state.withLimits(limits).nextGeneration(0));
      transactions.endListener(null);
      journal = null;
      oldestView = null;
    } else if (journal == null) {
      kernel.throttle().awaitSpaceToBegin();
      save(state.withLimits(limits)); // Only this step may need space.
      restart();
    } else {
      save(state.withLimits(limits));
    }
    runOnce();
  }

  private void save(WindowState changed) {
    SpaceReserve.use(() -> rows.put(changed));
    state = changed;
  }

  /** Discards all history, and starts the window now. */
  private void restart() {
    PastSnapshot start = openJournal(this::now, 0);
    save(state.nextGeneration(start.micros()));
    oldestView = start.view();
    newest = null;
    tail = null;
    record();
  }

  private long step() {
    boolean more = runOnce();
    if (journal == null && !more) {
      return IDLE_PAUSE.toNanos();
    }
    kernel.log().waitDurable(kernel.redo().newestLsn(), thread::stopping); // Replicas may wait.
    return CommitJournal.INTERVAL.toNanos();
  }

  /** Records the history and applies the limits. Returns whether expired points may remain. */
  public synchronized boolean runOnce() {
    if (state.equals(WindowState.INITIAL)) {
      return false;
    }
    record();
    if (kernel.throttle().refusesNewWork()) {
      return true;
    }
    long maxBytes = state.limits().maxBytes();
    moveStart(maxBytes == 0 ? Long.MAX_VALUE : maxBytes);
    return rows.removeExpired(state);
  }

  /** Stores the points up to now. Without space they stay queued. */
  private synchronized void record() {
    CommitJournal open = journal;
    if (open == null) {
      return;
    }
    open.seal();
    if (kernel.throttle().refusesNewWork()) {
      return;
    }
    try {
      clock.storeIfDue(); // A reader must find the period of every stored point.
      TimeRange repeated = open.repeated().orElse(null);
      if (repeated != null && repeated.last() - now() > Micros.of(state.limits().window())) {
        LOG.warn("the clock has stepped back by more than the flashback window, which restarts");
        restart();
        return;
      }
      if (repeated != null) {
        save(state.withRepeated(repeated));
        open.forgetRepeated(repeated);
      }
      storePoints(open);
    } catch (EngineException.NoSpace e) {
      LOG.debug("the flashback history is stored once there is free space", e);
    }
  }

  private void storePoints(CommitJournal open) {
    if (tail != null) {
      open.prepend(rebuild(tail));
      tail = null;
    }
    for (HistoryPoint queued : open.queued()) {
      HistoryPoint previous = newest;
      HistoryPoint point = previous == null ? queued : queued.absorbIfIdle(previous);
      rows.put(state, point);
      newest = point;
      open.removeFirst();
    }
  }

  /** Leaves a gap if the previous primary had been unable to store its points for long. */
  private List<HistoryPoint> rebuild(Tail lost) {
    HistoryPoint last = lost.after;
    List<TimedEnd> ends =
        transactions.segments().endsBetween(last.lastLsn(), lost.lsn, CommitJournal.CAPACITY);
    if (ends.size() == CommitJournal.CAPACITY) {
      return List.of();
    }
    CommitJournal replay =
        new CommitJournal(
            () -> lost.micros - 1, last.times().last() + 1, last.lastView(), last.bytesAfter());
    ends.forEach(end -> replay.ended(end, Map.of()));
    replay.seal();
    return replay.queued().stream().filter(point -> point.times().last() < lost.micros).toList();
  }

  /** Gives up the history that is older than the window or exceeds this much undo. */
  private void moveStart(long maxBytes) {
    CommitJournal open = journal;
    if (open == null) {
      return;
    }
    Duration kept = state.limits().window().plus(GRACE);
    long expired = now() - Micros.of(kept);
    long from =
        clock.hasExpired(expired, kept)
            ? Math.max(state.oldestMicros(), expired)
            : state.oldestMicros();
    long total = open.totalBytes();
    HistoryPoint first =
        rows.first(state, from, point -> total - point.bytesBefore() <= maxBytes).orElse(null);
    if (first == null) {
      restart();
      return;
    }
    long oldest = Math.max(from, first.times().first());
    if (oldest > state.oldestMicros()) {
      save(state.withOldest(oldest));
      oldestView = first.viewAt(oldest);
    }
  }

  @Override
  public synchronized boolean shorten() {
    record();
    ReadView oldest = oldestView;
    if (oldest == null || oldest.lsn() == transactions.table().newestEnd()) {
      return false;
    }
    long bytes = retainedBytes(state);
    if (bytes < MIN_HALVED_BYTES) {
      restart();
    } else {
      moveStart(bytes / 2);
    }
    return true;
  }

  /** Includes the points that are still waiting for free space. */
  @Override
  long retainedBytes(WindowState window) {
    CommitJournal open = journal;
    long expired = rows.first(window).map(HistoryPoint::bytesBefore).orElse(0L);
    return open == null ? 0 : Math.max(0, open.totalBytes() - expired);
  }

  @Override
  void recordUpTo(long wallMicros) {
    CommitJournal open = journal;
    HistoryPoint last = newest;
    if (open != null
        && (last == null
            || wallMicros > clock.history().wallMicros(last.times().last())
            || clock.hasUnstoredPeriods()
            || now() < last.times().last()
            || open.repeated().isPresent())) {
      record();
    }
  }

  @Override
  void awaitRecorded(long wallMicros, EngineTransaction reader) {
    // The reader has stored the points itself.
  }

  @Override
  void awaitVisible(long lsn, EngineTransaction reader) {
    if (lsn > kernel.redo().durableLsn()) {
      kernel.redo().waitDurable(lsn, reader.lockOwner()::killed);
    }
  }

  /** Runs an action while the window's rows do not change. */
  public synchronized <T> T paused(Supplier<T> action) {
    return action.get();
  }

  /** Asks the thread to stop, without waiting for it. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
