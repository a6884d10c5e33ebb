package io.polarj.backup.archive;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.Timelines;
import io.polarj.platform.clock.ClockPeriod;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/**
 * The extent of a timeline in the repository. The archiver rewrites it after its segments, which
 * reveals a lost last segment and tells an idle database from a stalled archive.
 *
 * @param startLsn where the archiver of this timeline began
 * @param startMillis the earliest time at which the timeline is known to have existed
 * @param endMillis every commit acknowledged before this time lies below {@code endLsn}. It is the
 *     latest reading of the clock, which need not be the highest.
 * @param clock the history of the primaries' clocks up to that reading; null below format level 0.6
 */
public record TimelineHead(
    Timelines timelines,
    int redoFormat,
    long startLsn,
    long endLsn,
    long startMillis,
    long endMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) List<ClockPeriod> clock) {
  public static final String PREFIX = "timelines/";

  public static TimelineHead of(Manifest backup) {
    return new TimelineHead(
        backup.timelines(),
        backup.start().redoFormat(),
        backup.endLsn(),
        backup.endLsn(),
        backup.millis(),
        backup.millis(),
        null);
  }

  static List<String> keys(Repository repository) throws IOException {
    return repository.store().list(PREFIX).stream()
        .filter(key -> key.matches(PREFIX + "[0-9a-f]{16}"))
        .toList();
  }

  public static String name(long timeline) {
    return HexFormat.of().toHexDigits(timeline);
  }

  public String name() {
    return name(id());
  }

  long id() {
    return timelines.current().id();
  }

  public String key() {
    return PREFIX + name();
  }

  /** Whether the log up to this head is a prefix of that history. */
  public boolean belongsTo(Timelines history) {
    return history.contains(timelines.idAt(endLsn), endLsn);
  }

  public boolean includes(TimelineHead other) {
    return other.endLsn <= endLsn && other.belongsTo(timelines);
  }

  /** Whether this timeline's primary may have been running when its clock showed the time. */
  public boolean ranAt(long millis) {
    return (startMillis <= millis && millis <= endMillis)
        || (clock != null
            && clock.stream()
                .filter(period -> period.lsn() >= timelines.current().forkLsn())
                .anyMatch(period ->
                    period.firstWallMicros() / 1000 <= millis
                        && millis <= period.lastWallMicros() / 1000));
  }

  public TimelineHead advance(long lsn) {
    return advance(timelines, lsn);
  }

  /** Advances along a history that this head {@linkplain #belongsTo belongs to}. */
  public TimelineHead advance(Timelines history, long lsn) {
    return new TimelineHead(
        history, redoFormat, startLsn, Math.max(endLsn, lsn), startMillis, endMillis, clock);
  }

  TimelineHead at(long millis, List<ClockPeriod> history) {
    return new TimelineHead(timelines, redoFormat, startLsn, endLsn, startMillis, millis, history);
  }

  /** Takes the end from a backup of this timeline, if that is further. */
  TimelineHead merge(TimelineHead backup) {
    boolean further =
        backup.endLsn > endLsn || (backup.endLsn == endLsn && backup.endMillis > endMillis);
    return further ? advance(backup.endLsn).at(backup.endMillis, clock) : this;
  }

  void write(Repository repository) throws IOException {
    if (clock == null) {
      repository.writeJson(key(), this);
    } else {
      repository.writeJsonWithClock(key(), this);
    }
  }
}
