package io.polarj.backup.restore;

import io.polarj.backup.archive.ArchivedClock;
import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.LogicalRecord;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Step;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the LSN that a time names in one history. Times need not rise with the LSN, so each moment
 * at which the clock showed the time is a candidate, and a time with several is refused.
 *
 * <p>The {@link ArchivedClock} names the periods to search. Where it has no record, the candidates
 * are the places at which the commit times rise past the time, and all later redo is read to find
 * them. A candidate ends after a timed record, because the untimed redo that follows may belong to
 * a later statement. Used once, by one thread.
 */
@NullMarked
final class TimeSearch {
  /** Concurrent commits can reach the log this much out of order. */
  private static final long MAX_DISORDER_MILLIS = 1000;

  private static final long MAX_MILLIS = Long.MAX_VALUE / 2000;

  /** {@code notes} are for the operator. */
  record Found(Manifest backup, long lsn, List<String> notes) {}

  private sealed interface Candidate {}

  private record Point(Manifest backup, long lsn) implements Candidate {}

  private record Unrestorable(IOException cause) implements Candidate {}

  private final Inventory inventory;
  private final TimelineHead head;
  private final List<Manifest> backups;
  private final long millis;
  private final long micros;
  private final ArchivedClock clock;
  private final List<ClockPeriod> periods;

  /** {@code backups} are those to start from, by LSN. */
  TimeSearch(Inventory inventory, TimelineHead head, List<Manifest> backups, long millis) {
    this.inventory = inventory;
    this.head = head;
    this.backups = backups;
    this.millis = millis;
    micros = Math.clamp(millis, -MAX_MILLIS, MAX_MILLIS) * 1000;
    clock = ArchivedClock.of(inventory, head, backups.getFirst().endLsn());
    periods = clock.history().periods();
  }

  Found run() throws IOException {
    List<String> notes = new ArrayList<>(clock.describeSteps());
    List<ClockPeriod> searched = clock.history().showing(micros);
    if (searched.isEmpty()) {
      ClockHistory.Transition downtime = requireDowntime();
      searched = List.of(downtime.before());
      notes.add(
          "warning: no primary ran at that time: the clock went %s. If it was set forward then, later commits may belong to that time"
              .formatted(ArchivedClock.describe(downtime)));
    }
    List<Candidate> candidates = candidatesIn(searched);
    if (candidates.size() > 1) {
      throw refusal("is ambiguous, because the primary's clock stepped back", candidates);
    }
    return switch (candidates.getFirst()) {
      case Point(Manifest backup, long lsn) -> new Found(backup, lsn, notes);
      case Unrestorable(IOException cause) -> throw cause;
    };
  }

  /** For a time that no period shows. */
  private ClockHistory.Transition requireDowntime() throws IOException {
    long endMicros = periods.getLast().lastWallMicros();
    if (micros > endMicros) {
      throw RestorePlan.afterEnd(endMicros / 1000, head.endLsn());
    }
    List<ClockHistory.Transition> skipping = clock.history().skipping(micros);
    if (skipping.isEmpty()) {
      throw RestorePlan.beforeStart(backups.getFirst());
    }
    if (skipping.size() > 1 || skipping.getFirst().showsStep()) {
      throw refusal(
          "was skipped by the primary's clock",
          candidatesIn(skipping.stream().map(ClockHistory.Transition::before).toList()));
    }
    return skipping.getFirst();
  }

  private IOException refusal(String reason, List<Candidate> candidates) {
    List<String> lines = new ArrayList<>();
    for (Candidate candidate : candidates) {
      lines.add(
          switch (candidate) {
            case Point point -> "--until " + point.lsn;
            case Unrestorable lost -> "not restorable: " + lost.cause.getMessage();
          });
    }
    lines.addAll(clock.describeSteps());
    return new IOException(
        "--until %s %s. Choose another time, or one of these candidates, of which the first is the earliest:%s"
            .formatted(
                Instant.ofEpochMilli(millis),
                reason,
                lines.stream().map(line -> "\n  " + line).collect(Collectors.joining())));
  }

  /** At least one. Those with the same LSN count once. */
  private List<Candidate> candidatesIn(List<ClockPeriod> searched) throws IOException {
    List<Candidate> all = new ArrayList<>();
    for (ClockPeriod period : searched) {
      int next = periods.indexOf(period) + 1;
      long toLsn =
          Math.min(head.endLsn(), next < periods.size() ? periods.get(next).lsn() : Long.MAX_VALUE);
      if (period.origin() == ClockPeriod.Origin.UNRECORDED) {
        all.addAll(searchUnrecorded(period, toLsn));
      } else {
        all.add(search(period, toLsn));
      }
    }
    Map<Object, Candidate> distinct = new LinkedHashMap<>();
    all.forEach(each -> distinct.putIfAbsent(each instanceof Point point ? point.lsn : each, each));
    return List.copyOf(distinct.values());
  }

  private Candidate search(ClockPeriod period, long toLsn) throws IOException {
    Optional<Manifest> base =
        backups.reversed().stream()
            .filter(backup -> backup.endLsn() <= toLsn && precedes(backup, period))
            .findFirst();
    try (Scan scan = new Scan(base.orElse(backups.getFirst()), toLsn)) {
      Point point = scan.point();
      while (scan.next()) {
        if (scan.time > millis && scan.lsn > period.lsn() && !isLate(scan.time, period)) {
          break;
        }
        point = scan.point();
      }
      return base.isEmpty() && point.lsn == point.backup.endLsn()
          ? new Unrestorable(RestorePlan.beforeStart(point.backup))
          : point;
    } catch (DamagedObjectException e) {
      return new Unrestorable(e);
    }
  }

  /** A backup's time is from the host that took it, so its database time has the last word. */
  private boolean precedes(Manifest backup, ClockPeriod period) {
    if (backup.endLsn() <= period.lsn()) {
      return true;
    }
    if (backup.databaseMicros() == null) {
      return backup.millis() <= millis;
    }
    long age = period.databaseMicros(micros) - backup.databaseMicros();
    return age >= Manifest.MAX_READING_AGE_MICROS || (age > -1000 && backup.millis() <= millis);
  }

  /** Whether a commit took its time in the previous period, but reached the log in this one. */
  private boolean isLate(long time, ClockPeriod period) {
    int index = periods.indexOf(period);
    return period.origin() == ClockPeriod.Origin.STEP
        && index > 0
        && time * 1000 > period.lastWallMicros()
        && periods.get(index - 1).shows(time * 1000);
  }

  private List<Candidate> searchUnrecorded(ClockPeriod period, long toLsn) throws IOException {
    List<Candidate> found = new ArrayList<>();
    List<Manifest> usable = backups.stream().filter(backup -> backup.endLsn() <= toLsn).toList();
    Optional<Manifest> base = lastInOrder(usable, period.lsn());
    if (base.isEmpty()) {
      return List.of(new Unrestorable(RestorePlan.beforeStart(backups.getFirst())));
    }
    while (base.isPresent()) {
      try (Scan scan = new Scan(base.get(), toLsn)) {
        Optional<Candidate> open = addCrossings(scan, period.lsn(), found);
        // The archive may continue after a gap.
        base = lastInOrder(usable.stream().filter(each -> each.endLsn() > scan.lsn).toList(), 0);
        if (base.isEmpty()) {
          open.ifPresent(found::add);
        }
      }
    }
    return found;
  }

  /** The newest backup before the time in the first run of such backups whose times rise. */
  private Optional<Manifest> lastInOrder(List<Manifest> byLsn, long fromLsn) {
    Manifest last = null;
    for (Manifest backup : byLsn) {
      boolean rises = last == null || last.endLsn() <= fromLsn || backup.millis() >= last.millis();
      if (backup.endLsn() < fromLsn || (backup.millis() <= millis && rises)) {
        last = backup;
      } else if (last != null) {
        break;
      }
    }
    return Optional.ofNullable(last);
  }

  /** Returns a further candidate if the scan ends before the times have risen past the time. */
  private Optional<Candidate> addCrossings(Scan scan, long fromLsn, List<Candidate> found)
      throws IOException {
    Point open = scan.point();
    long latest = 0;
    try {
      while (scan.next()) {
        if (scan.time > millis && scan.lsn > fromLsn) {
          if (open != null) {
            found.add(open);
          }
          open = null;
          latest = Math.max(latest, scan.time);
        } else if (open != null || latest - scan.time > MAX_DISORDER_MILLIS) {
          open = scan.point();
          latest = 0;
        }
      }
    } catch (DamagedObjectException e) {
      return open == null ? Optional.empty() : Optional.of(new Unrestorable(e));
    }
    return Optional.ofNullable(open);
  }

  /** Visits the timed groups from a backup up to an LSN. */
  private final class Scan implements AutoCloseable {
    private final Manifest backup;
    private final ArchivedRedo redo;
    private final long toLsn;
    private final Step step;
    private long lsn;
    private long time;

    Scan(Manifest backup, long limitLsn) {
      this.backup = backup;
      lsn = backup.endLsn();
      redo = new ArchivedRedo(inventory, head, lsn);
      // A backup's own time needs no archive.
      toLsn = millis == backup.millis() && redo.gap().isPresent() ? lsn : Math.max(lsn, limitLsn);
      step = Step.ofBytes("finding the restore point", toLsn - lsn, _ -> {});
    }

    boolean next() throws IOException {
      for (RedoGroup group; lsn < toLsn && (group = redo.next()) != null; ) {
        step.advance(group.endLsn() - lsn);
        lsn = group.endLsn();
        time = LogicalRecord.of(group).stream().mapToLong(LogicalRecord::millis).max().orElse(0);
        if (time != 0) {
          return true;
        }
      }
      return false;
    }

    Point point() {
      return new Point(backup, lsn);
    }

    @Override
    public void close() {
      step.close();
    }
  }
}
