package io.polarj.backup.schedule;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The last run of a {@link Job}.
 *
 * @param backup the ID of the newest backup when the run began, or empty
 * @param failures the number of consecutive failed runs
 * @param error empty after a success
 */
@NullMarked
record Outcome(
    List<String> arguments,
    String backup,
    long startMillis,
    long endMillis,
    int failures,
    String error) {
  static final Outcome NONE = new Outcome(List.of(), "", 0, 0, 0, "");

  private static final long FIRST_BACKOFF_MILLIS = 10_000;
  private static final long MAX_BACKOFF_MILLIS = 3_600_000;
  private static final long CHEAP_RUN_MILLIS = 60_000;

  boolean failed() {
    return failures > 0;
  }

  long backoffMillis() {
    return failed()
        ? Math.min(FIRST_BACKOFF_MILLIS << Math.min(failures - 1, 16), MAX_BACKOFF_MILLIS)
        : 0;
  }

  /** The backoff, extended so that a job that reads whole backups runs a tenth of the time. */
  long throttledMillis() {
    long runMillis = endMillis - startMillis;
    return Math.max(backoffMillis(), runMillis > CHEAP_RUN_MILLIS ? 9 * runMillis : 0);
  }

  /** Also true if the clock was set back, which would otherwise stall the job. */
  boolean olderThan(long ageMillis, long nowMillis) {
    return nowMillis - endMillis >= ageMillis || nowMillis < endMillis;
  }
}
