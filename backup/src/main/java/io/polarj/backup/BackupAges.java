package io.polarj.backup;

import io.polarj.backup.archive.ArchivedClock;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.Manifest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The ages of backups, from the target alone and without any host's clock. A backup's age is the
 * database time that its history has passed since.
 *
 * <p>Backups from below format level 0.6 have only wall times. Each interval between two of them
 * counts as at most the median interval, so that a step of the clock adds no more than that.
 */
@NullMarked
final class BackupAges {
  private BackupAges() {}

  /** The newest backup that is known to have this age. All earlier ones have it too. */
  static Optional<Manifest> newestWithAge(Inventory inventory, Duration age) {
    return inventory.leaves().stream()
        .flatMap(
            leaf -> newestWithAge(inventory, leaf, TimeUnit.MICROSECONDS.convert(age)).stream())
        .max(Comparator.comparing(Manifest::key));
  }

  private static Optional<Manifest> newestWithAge(
      Inventory inventory, TimelineHead history, long minMicros) {
    List<Manifest> backups =
        inventory.backups().stream()
            .filter(backup -> history.includes(TimelineHead.of(backup)))
            .toList();
    long[] ages = agesInMicros(backups, history, nowMicros(inventory, history, backups));
    // A lagging standby's backup is older than the ones before it, and must not expire them.
    int old = (int) IntStream.range(0, ages.length).takeWhile(i -> ages[i] >= minMicros).count();
    return old == 0 ? Optional.empty() : Optional.of(backups.get(old - 1));
  }

  /** The latest database time in the history, or 0. */
  private static long nowMicros(Inventory inventory, TimelineHead history, List<Manifest> backups) {
    return Stream.concat(
            ArchivedClock.furthestRecord(inventory, history).stream()
                .map(archive -> archive.clock().getLast().lastMicros()),
            backups.stream().map(Manifest::databaseMicros).filter(Objects::nonNull))
        .reduce(0L, Math::max);
  }

  private static long[] agesInMicros(List<Manifest> backups, TimelineHead history, long nowMicros) {
    long usualMillis = medianIntervalMillis(backups);
    long[] ages = new long[backups.size()];
    long age = 0;
    long laterMillis = history.endMillis();
    for (int i = ages.length - 1; i >= 0; i--) {
      Manifest backup = backups.get(i);
      age =
          backup.databaseMicros() == null
              ? age + Math.clamp(laterMillis - backup.millis(), 0, usualMillis) * 1000
              : Math.max(0, nowMicros - backup.databaseMicros() - Manifest.MAX_READING_AGE_MICROS);
      ages[i] = age;
      laterMillis = backup.millis();
    }
    return ages;
  }

  private static long medianIntervalMillis(List<Manifest> backups) {
    long[] intervals =
        IntStream.range(1, backups.size())
            .mapToLong(i -> Math.max(0, backups.get(i).millis() - backups.get(i - 1).millis()))
            .sorted()
            .toArray();
    return intervals.length == 0 ? 0 : intervals[(intervals.length - 1) / 2];
  }
}
