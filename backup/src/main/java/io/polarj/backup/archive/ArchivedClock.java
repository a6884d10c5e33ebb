package io.polarj.backup.archive;

import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a target knows about the clocks of one history's primaries.
 *
 * @param history covers the redo from an LSN to the head, partly with unrecorded periods
 */
@NullMarked
public record ArchivedClock(ClockHistory history) {
  private static final int MAX_DESCRIBED_STEPS = 10;

  public static ArchivedClock of(Inventory inventory, TimelineHead head, long fromLsn) {
    List<ClockPeriod> periods = new ArrayList<>();
    Optional<TimelineHead> recorded = furthestRecord(inventory, head);
    if (recorded.isEmpty()) {
      long endMillis =
          inventory.heads().stream()
              .filter(head::includes)
              .mapToLong(TimelineHead::endMillis)
              .reduce(head.endMillis(), Math::max);
      return new ArchivedClock(new ClockHistory(List.of(ClockPeriod.unrecorded(endMillis * 1000))));
    }
    periods.addAll(recorded.get().clock());
    while (periods.size() > 1 && periods.get(1).lsn() < fromLsn) {
      periods.removeFirst();
    }
    if (periods.getFirst().lsn() > fromLsn) { // The primary has forgotten the older periods.
      periods.addFirst(ClockPeriod.unrecorded(periods.getFirst().firstWallMicros() - 1));
    }
    long last = periods.getLast().lastWallMicros();
    if (head.endMillis() * 1000 > last) { // A backup is newer than the archive.
      periods.add(
          new ClockPeriod(
              ClockPeriod.Origin.UNRECORDED,
              recorded.get().endLsn(),
              last + 1,
              head.endMillis() * 1000,
              0));
    }
    return new ArchivedClock(new ClockHistory(periods));
  }

  /** The archive in the head's history that has the longest record of the clock. */
  public static Optional<TimelineHead> furthestRecord(Inventory inventory, TimelineHead head) {
    return inventory.archives().stream()
        .filter(archive -> archive.clock() != null && head.includes(archive))
        .max(
            Comparator.comparingLong(TimelineHead::endLsn)
                .thenComparingLong(archive -> archive.clock().getLast().lastMicros()));
  }

  /** One warning for each of the latest steps. */
  public List<String> describeSteps() {
    List<String> steps =
        history.transitions().stream()
            .filter(ClockHistory.Transition::showsStep)
            .map(step -> "warning: the primary's clock stepped " + describe(step))
            .toList();
    return steps.subList(Math.max(0, steps.size() - MAX_DESCRIBED_STEPS), steps.size());
  }

  public static String describe(ClockHistory.Transition transition) {
    return "from %s to %s at LSN %d"
        .formatted(
            Instant.ofEpochMilli(transition.fromWallMicros() / 1000),
            Instant.ofEpochMilli(transition.toWallMicros() / 1000),
            transition.after().lsn());
  }
}
