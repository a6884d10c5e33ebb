package io.polarj.backup.archive;

import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/**
 * The extent of a timeline in the repository. The archiver rewrites it after its segments, which
 * reveals a lost last segment and tells an idle database from a stalled archive.
 *
 * @param startLsn where the archiver of this timeline began
 * @param startMillis the earliest time at which the timeline is known to have existed
 * @param endMillis every commit acknowledged before this time lies below {@code endLsn}
 */
public record TimelineHead(
    Timelines timelines,
    int redoFormat,
    long startLsn,
    long endLsn,
    long startMillis,
    long endMillis) {
  public static final String PREFIX = "timelines/";

  public static TimelineHead of(Manifest backup) {
    return new TimelineHead(
        backup.timelines(),
        backup.start().redoFormat(),
        backup.endLsn(),
        backup.endLsn(),
        backup.millis(),
        backup.millis());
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

  public TimelineHead advance(long lsn, long millis) {
    return new TimelineHead(
        timelines,
        redoFormat,
        startLsn,
        Math.max(endLsn, lsn),
        startMillis,
        Math.max(endMillis, millis));
  }
}
