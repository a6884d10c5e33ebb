package io.polarj.engine.clock;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import io.polarj.platform.clock.ClockPeriod.Origin;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The primary's source of database time (see {@link ClockHistory}), and the engine's only reader of
 * the wall clock for anything that expires or is selected by time. Every reading compares the wall
 * clock with the monotonic one, so a step begins a new period before any record carries its time.
 *
 * <p>A primary continues from the last stored reading. A crash can therefore lengthen a retention,
 * but never shorten it. Below format level 0.6 nothing is stored and database time is wall time:
 * every start and step then begins the record again, and with it all retentions.
 *
 * <p>Thread-safe. Readings use no page, so a mini-transaction may take them.
 */
@NullMarked
public final class DatabaseClock {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseClock.class);

  /** Older periods are forgotten, and their times are no longer translated. */
  private static final int MAX_PERIODS = 256;

  /** The longest time between two stored readings of an idle database. */
  private static final long IDLE_INTERVAL_MICROS = 60_000_000;

  /** Relates the two clocks and database time in the current period. */
  private record Anchor(long nanos, long wallMicros, long offsetMicros) {
    long wallAt(long laterNanos) {
      return wallMicros + (laterNanos - nanos) / 1000;
    }
  }

  private record Reading(long wallMicros, long micros) {}

  private final Kernel kernel;
  private final ClockRows rows;
  private final Clock clock;
  private final AtomicLong steps = new AtomicLong();
  private volatile Anchor anchor;
  private volatile long latestMicros;

  /** Whether a record has taken a wall time since the last stored reading. */
  private volatile boolean stamped;

  /** Guarded by the monitor. The newest is open: its end is not kept current. */
  private final List<ClockPeriod> periods;

  // Guarded by storeLock, which is held while pages are latched.
  private final Object storeLock = new Object();
  private final Set<ClockPeriod> stored;
  private long storedLsn;
  private long storedMicros;
  private volatile long storedSteps = -1;
  private long loggedSteps;

  /** {@code usedMicros} is the newest database time in any stored record, or 0. */
  public DatabaseClock(Kernel kernel, BTree dictionaryTree, Clock clock, long usedMicros) {
    this.kernel = kernel;
    this.clock = clock;
    kernel.formatLevel(); // Loads the level, so that no reading has to.
    rows = new ClockRows(dictionaryTree);
    periods = new ArrayList<>(rows.read().periods());
    stored = new HashSet<>(periods);
    long wall = wallMicros();
    long first = wall;
    if (periods.isEmpty()) {
      periods.add(ClockPeriod.unrecorded(wall - 1));
    } else {
      ClockPeriod previous = periods.removeLast();
      // A time far beyond the last stored reading is a wall time from before the record.
      boolean plausible = usedMicros - previous.lastMicros() < 2 * IDLE_INTERVAL_MICROS;
      first = Math.max(previous.lastMicros(), plausible ? usedMicros : 0) + 1;
      periods.add(previous.endingAt(first - 1));
    }
    anchor = new Anchor(clock.nanoTime(), wallMicros(), wall - first);
    latestMicros = first;
    begin(new ClockPeriod(Origin.START, kernel.redo().recoveredLsn(), first, first, wall - first));
    ClockHistory.Transition start = new ClockHistory(periods).transitions().getLast();
    if (start.showsStep()) {
      LOG.warn(
          "this host's clock shows {}, but the previous primary's had reached {}; check the clocks",
          instant(wall),
          instant(start.fromWallMicros()));
    }
  }

  /** The database time. */
  public long nowMicros() {
    return read().micros;
  }

  /** Like {@link #nowMicros}. */
  public Instant now() {
    return instant(nowMicros());
  }

  /** The wall time for a record that a restore selects by its time. */
  public long wallMillis() {
    stamped = true;
    return read().wallMicros / 1000;
  }

  /** Whether something with that database time has been kept for the whole retention. */
  public boolean hasExpired(long micros, Duration retention) {
    ClockHistory history = history();
    return history.periods().getLast().lastMicros() - history.retainedFrom(micros)
        >= TimeUnit.MICROSECONDS.convert(retention);
  }

  /** The history up to now. */
  public synchronized ClockHistory history() {
    long now = nowMicros();
    List<ClockPeriod> all = new ArrayList<>(periods);
    ClockPeriod open = all.removeLast();
    all.add(open.endingAt(Math.max(open.firstMicros(), now)));
    return new ClockHistory(all);
  }

  /** The number of steps since this primary started. */
  public long steps() {
    return steps.get();
  }

  private Reading read() {
    Anchor current = anchor;
    long wall = wallMicros();
    if (Math.abs(wall - current.wallAt(clock.nanoTime())) > ClockHistory.MIN_STEP_MICROS) {
      return readCarefully();
    }
    long micros = wall - current.offsetMicros;
    latestMicros = micros;
    return new Reading(wall, micros);
  }

  /** Distinguishes a step from a thread that was suspended between its readings. */
  private synchronized Reading readCarefully() {
    long before;
    long wall;
    long after;
    do {
      before = clock.nanoTime();
      wall = wallMicros();
      after = clock.nanoTime();
    } while ((after - before) / 1000 > ClockHistory.MIN_STEP_MICROS / 100);
    long stepMicros = wall - anchor.wallAt(after);
    if (Math.abs(stepMicros) > ClockHistory.MIN_STEP_MICROS) {
      anchor = new Anchor(after, wall, recordStep(wall, stepMicros));
      steps.incrementAndGet();
    }
    long micros = wall - anchor.offsetMicros;
    latestMicros = micros;
    return new Reading(wall, micros);
  }

  /** Returns the new offset. */
  private long recordStep(long wall, long stepMicros) {
    long lsn = kernel.redo().newestLsn();
    if (!isStored()) {
      periods.clear();
      periods.add(ClockPeriod.unrecorded(wall - 1));
      begin(new ClockPeriod(Origin.STEP, lsn, wall, wall, 0));
      return 0;
    }
    ClockPeriod open = periods.removeLast();
    long offset = open.offsetMicros() + stepMicros;
    long now = wall - offset;
    // The clock stepped at some time since the latest reading, so both periods include that range.
    // A step forward repeats no time, however.
    long first = stepMicros < 0 ? latestMicros + 1 : Math.max(latestMicros + 1, now - stepMicros);
    periods.add(open.endingAt(Math.max(open.firstMicros(), now - 1)));
    begin(new ClockPeriod(Origin.STEP, lsn, Math.max(first, open.firstMicros() + 1), now, offset));
    return offset;
  }

  private void begin(ClockPeriod period) {
    periods.add(period);
    if (periods.size() > MAX_PERIODS) {
      periods.removeFirst();
    }
  }

  private boolean isStored() {
    return kernel.formatLevel().atLeast(FormatLevel.V0_6);
  }

  /** Whether the rows lack a period. */
  public boolean hasUnstoredPeriods() {
    return isStored() && storedSteps != steps.get();
  }

  /**
   * Logs steps, and stores new periods and a reading that is due. Returns the LSN of what it wrote,
   * or 0. Throws {@code NoSpace}. Call it every second, outside of mini-transactions.
   */
  public long storeIfDue() {
    synchronized (storeLock) {
      long now = nowMicros();
      logSteps();
      boolean due =
          now - storedMicros
              >= (stamped ? ClockHistory.READING_INTERVAL_MICROS : IDLE_INTERVAL_MICROS);
      return hasUnstoredPeriods() || (due && isStored()) ? store() : 0;
    }
  }

  /** Stores the last reading of a primary that has stored any. */
  public void storeAtShutdown() {
    synchronized (storeLock) {
      try {
        if (storedLsn != 0 && !kernel.throttle().refusesNewWork()) {
          store();
        }
      } catch (EngineException.NoSpace e) {
        LOG.debug("the next primary continues from an earlier reading of the clock", e);
      }
    }
  }

  private long store() {
    long seenSteps = steps.get();
    stamped = false;
    List<ClockPeriod> current = history().periods();
    Set<ClockPeriod> kept = Set.copyOf(current);
    SpaceReserve.use(() -> {
      current.stream().filter(period -> !stored.contains(period)).forEach(rows::put);
      stored.stream()
          .filter(period -> period.firstMicros() < current.getFirst().firstMicros())
          .forEach(rows::remove);
    });
    stored.clear();
    stored.addAll(kept);
    storedSteps = seenSteps;
    storedMicros = current.getLast().lastMicros();
    storedLsn = kernel.redo().newestLsn();
    return storedLsn;
  }

  private void logSteps() {
    long count = steps.get();
    if (count != loggedSteps) {
      loggedSteps = count;
      LOG.warn(
          "the wall clock has stepped to {}; retentions are not affected, but AS OF and `restore --until` take the times that it shows",
          instant(read().wallMicros));
    }
  }

  private long wallMicros() {
    Instant time = clock.wallTime();
    return time.getEpochSecond() * 1_000_000 + time.getNano() / 1000;
  }

  private static Instant instant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }
}
