package io.polarj.platform.clock;

import org.jspecify.annotations.NullMarked;

/**
 * A range of database time in which a primary's wall clock did not step. Both ends are included,
 * and all times are microseconds. See {@link ClockHistory}.
 *
 * @param lsn the end of the redo log when the period began
 * @param offsetMicros the wall time minus the database time
 */
@NullMarked
public record ClockPeriod(
    Origin origin, long lsn, long firstMicros, long lastMicros, long offsetMicros) {
  /** Why a period began. Stored by ordinal and by name. */
  public enum Origin {
    /** The time before the record of the clock began, in which the clock may have stepped. */
    UNRECORDED,
    /** A primary started. Downtime and a step of the clock cannot be told apart. */
    START,
    /** The wall clock of a running primary stepped. */
    STEP
  }

  /** The period in which database time was wall time, from the epoch on. */
  public static ClockPeriod unrecorded(long lastMicros) {
    return new ClockPeriod(Origin.UNRECORDED, 0, 0, lastMicros, 0);
  }

  public long firstWallMicros() {
    return firstMicros + offsetMicros;
  }

  public long lastWallMicros() {
    return lastMicros + offsetMicros;
  }

  public boolean shows(long wallMicros) {
    return firstWallMicros() <= wallMicros && wallMicros <= lastWallMicros();
  }

  /** The database time of a wall time that the period shows, or its end for a later one. */
  public long databaseMicros(long wallMicros) {
    return Math.min(wallMicros, lastWallMicros()) - offsetMicros;
  }

  public ClockPeriod startingAt(long micros) {
    return new ClockPeriod(origin, lsn, micros, lastMicros, offsetMicros);
  }

  public ClockPeriod endingAt(long micros) {
    return new ClockPeriod(origin, lsn, firstMicros, micros, offsetMicros);
  }
}
