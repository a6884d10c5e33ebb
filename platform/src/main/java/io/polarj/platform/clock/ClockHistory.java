package io.polarj.platform.clock;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Translates between wall time and <i>database time</i>, which advances with the monotonic clock
 * while a primary runs and stands still otherwise. Retentions are measured in database time, so no
 * step of a wall clock shortens them. A wall time from a user is translated here, and may name no
 * moment, or several. Immutable. All times are microseconds.
 *
 * @param periods oldest first; empty if database time is wall time
 */
@NullMarked
public record ClockHistory(List<ClockPeriod> periods) {
  public static final ClockHistory EMPTY = new ClockHistory(List.of());

  /** Smaller steps are not recorded. */
  public static final long MIN_STEP_MICROS = 100_000;

  /** A primary with commits stores a reading of its clock this often. */
  public static final long READING_INTERVAL_MICROS = 1_000_000;

  /** A change of the offset, between the end of one period and the start of the next. */
  public record Transition(ClockPeriod before, ClockPeriod after) {
    public long fromWallMicros() {
      return before.lastWallMicros();
    }

    public long toWallMicros() {
      return after.firstWallMicros();
    }

    /** False if it may be nothing but the downtime between two primaries. */
    public boolean showsStep() {
      return after.origin() == ClockPeriod.Origin.STEP
          || toWallMicros() < fromWallMicros() - MIN_STEP_MICROS;
    }
  }

  public ClockHistory {
    periods = List.copyOf(periods);
  }

  /**
   * The periods in which the clock showed the time. If a primary's successor has an earlier time,
   * the moment before the crash counts too, although it has no stored reading.
   */
  public List<ClockPeriod> showing(long wallMicros) {
    List<ClockPeriod> showing = new ArrayList<>();
    for (int i = 0; i < periods.size(); i++) {
      ClockPeriod period = periods.get(i);
      boolean mayBeCut =
          i + 1 < periods.size()
              && periods.get(i + 1).origin() == ClockPeriod.Origin.START
              && new Transition(period, periods.get(i + 1)).showsStep();
      if (period
          .endingAt(period.lastMicros() + (mayBeCut ? READING_INTERVAL_MICROS : 0))
          .shows(wallMicros)) {
        showing.add(period);
      }
    }
    return showing;
  }

  /** The transitions in which the clock went from before the time to after it. */
  public List<Transition> skipping(long wallMicros) {
    return transitions().stream()
        .filter(each -> each.fromWallMicros() < wallMicros && wallMicros < each.toWallMicros())
        .toList();
  }

  /** Whether the clock never showed the time, because it stepped over it. */
  public boolean isSkippedByStep(long wallMicros) {
    return showing(wallMicros).isEmpty()
        && skipping(wallMicros).stream().anyMatch(Transition::showsStep);
  }

  /** Whether the first time is lower, and was never shown after the clock reached the second. */
  public boolean cameBefore(long wallMicros, long limitWallMicros) {
    long limit =
        Stream.concat(
                showing(limitWallMicros).stream(),
                skipping(limitWallMicros).stream()
                    .filter(each -> !each.showsStep())
                    .map(Transition::before))
            .mapToLong(period -> period.databaseMicros(limitWallMicros))
            .min()
            .orElse(Long.MAX_VALUE);
    return wallMicros < limitWallMicros
        && showing(wallMicros).stream()
            .allMatch(period -> period.databaseMicros(wallMicros) <= limit);
  }

  public List<Transition> transitions() {
    List<Transition> transitions = new ArrayList<>();
    for (int i = 1; i < periods.size(); i++) {
      transitions.add(new Transition(periods.get(i - 1), periods.get(i)));
    }
    return transitions;
  }

  /** What the clock showed at a database time, or will show unless it steps again. */
  public long wallMicros(long micros) {
    long offset = periods.isEmpty() ? 0 : periods.getFirst().offsetMicros();
    for (ClockPeriod period : periods) {
      if (period.firstMicros() <= micros) {
        offset = period.offsetMicros();
      }
    }
    return micros + offset;
  }

  /**
   * The database time from which the retention of something with this time counts. The age of
   * anything from before the record is unknown, so it counts from the record's start.
   */
  public long retainedFrom(long micros) {
    return periods.isEmpty() || periods.getFirst().origin() != ClockPeriod.Origin.UNRECORDED
        ? micros
        : Math.max(micros, periods.getFirst().lastMicros());
  }

  /** The part between two database times. The newest period is extended to the second. */
  public ClockHistory between(long firstMicros, long lastMicros) {
    List<ClockPeriod> all = periods.isEmpty() ? List.of(ClockPeriod.unrecorded(0)) : periods;
    List<ClockPeriod> part = new ArrayList<>();
    for (ClockPeriod period : all) {
      long first = Math.max(firstMicros, period.firstMicros());
      long last = period == all.getLast() ? lastMicros : Math.min(lastMicros, period.lastMicros());
      if (first <= last) {
        part.add(period.startingAt(first).endingAt(last));
      }
    }
    return new ClockHistory(part);
  }
}
