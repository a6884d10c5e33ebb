package io.polarj.backup.restore;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.replay.LogSummary;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the history, the backup and the last LSN of a restore. */
public final class RestorePlan {
  private final Inventory inventory;
  private final TimelineHead head;
  private final Manifest backup;
  private final long stopLsn;
  private final List<String> notes;

  RestorePlan(
      Inventory inventory, TimelineHead head, Manifest backup, long stopLsn, List<String> notes) {
    this.inventory = inventory;
    this.head = head;
    this.backup = backup;
    this.stopLsn = stopLsn;
    this.notes = notes;
  }

  /** Restores one backup without the archive. Damage to other objects does not matter. */
  public static RestorePlan of(Inventory inventory, String backupId) throws IOException {
    Manifest backup = manifest(inventory, backupId);
    return new RestorePlan(inventory, TimelineHead.of(backup), backup, backup.endLsn(), List.of());
  }

  /** Restores a point, by default from the newest backup before it. */
  public static RestorePlan of(
      Inventory inventory, RestorePoint point, Optional<String> backupId, Optional<String> timeline)
      throws IOException {
    // An unreadable object may describe a newer state, so only an explicit choice overrides it.
    if (!inventory.damage().isEmpty() && (backupId.isEmpty() || timeline.isEmpty())) {
      throw new IOException(
          inventory.damage().getFirst()
              + ". Name an intact backup with --backup ID, and add --timeline ID to replay the archive");
    }
    if (inventory.backups().isEmpty()) {
      throw new IOException(
          inventory.repository().location()
              + " has no complete backup: there is no manifest in "
              + Manifest.PREFIX);
    }
    TimelineHead head =
        timeline.isPresent() ? named(inventory, timeline.get()) : history(inventory, point);
    List<Manifest> candidates = new ArrayList<>(inventory.backupsOf(head));
    if (backupId.isPresent()) {
      candidates.retainAll(List.of(manifest(inventory, backupId.get())));
    }
    if (candidates.isEmpty()) {
      throw new IOException(
          "no matching backup leads to timeline "
              + head.name()
              + "; see `polarj backup list`, and choose with --backup or --timeline");
    }
    return switch (point) {
      case RestorePoint.Latest() -> until(inventory, head, candidates, head.endLsn());
      case RestorePoint.Lsn(long lsn) -> until(inventory, head, candidates, lsn);
      case RestorePoint.Time(long millis) -> {
        TimeSearch.Found found = new TimeSearch(inventory, head, candidates, millis).run();
        yield new RestorePlan(inventory, head, found.backup(), found.lsn(), found.notes());
      }
    };
  }

  private static RestorePlan until(
      Inventory inventory, TimelineHead head, List<Manifest> backups, long lsn) throws IOException {
    if (lsn > head.endLsn()) {
      throw afterEnd(head.endMillis(), head.endLsn());
    }
    Manifest backup =
        backups.reversed().stream()
            .filter(each -> each.endLsn() <= lsn)
            .findFirst()
            .orElseThrow(() -> beforeStart(backups.getFirst()));
    return new RestorePlan(inventory, head, backup, lsn, List.of());
  }

  static IOException afterEnd(long millis, long lsn) {
    return new IOException(
        "--until lies after the end of the backups and the redo archive (%s, LSN %d); omit it to restore the latest state"
            .formatted(Instant.ofEpochMilli(millis), lsn));
  }

  static IOException beforeStart(Manifest oldest) {
    return new IOException(
        "--until lies before backup %s; the earliest restorable point is %s, LSN %d"
            .formatted(oldest.id(), Instant.ofEpochMilli(oldest.millis()), oldest.endLsn()));
  }

  private static Manifest manifest(Inventory inventory, String id) throws IOException {
    if (!Manifest.keys(inventory.repository()).contains(Manifest.PREFIX + id)) {
      throw new IOException("there is no backup '" + id + "'; see `polarj backup list`");
    }
    return inventory.repository().readJson(Manifest.PREFIX + id, Manifest.class);
  }

  public static TimelineHead named(Inventory inventory, String timeline) throws IOException {
    return inventory.heads().stream()
        .filter(head -> head.name().equals(timeline))
        .findFirst()
        .orElseThrow(() ->
            new IOException("there is no timeline '" + timeline + "'; see `polarj backup list`"));
  }

  private static TimelineHead history(Inventory inventory, RestorePoint point) throws IOException {
    TimelineHead latest = inventory.leaves().getLast();
    return switch (point) {
      case RestorePoint.Latest() -> latest;
      case RestorePoint.Lsn(long lsn) -> {
        List<TimelineHead> known =
            inventory.heads().stream()
                .filter(head -> lsn <= head.endLsn() && head.timelines().idAt(lsn) != 0)
                .toList();
        if (known.stream().map(head -> head.timelines().idAt(lsn)).distinct().count() > 1) {
          throw ambiguous(known);
        }
        yield known.isEmpty() ? latest : known.getFirst();
      }
      case RestorePoint.Time(long millis) -> leafOf(inventory, activeAt(inventory.heads(), millis));
    };
  }

  /** The clock may show a time again later, so the search needs the whole history. */
  private static TimelineHead leafOf(Inventory inventory, TimelineHead head) {
    return inventory.leaves().reversed().stream()
        .filter(leaf -> leaf.includes(head))
        .findFirst()
        .orElse(head);
  }

  /** The timeline that was running at that time, or else the successor of the last one before. */
  private static TimelineHead activeAt(List<TimelineHead> heads, long millis) throws IOException {
    List<TimelineHead> running = heads.stream().filter(head -> head.ranAt(millis)).toList();
    if (!running.isEmpty()) {
      return running.reversed().stream()
          .filter(head -> running.stream().allMatch(head::includes))
          .findFirst()
          .orElseThrow(() -> ambiguous(running));
    }
    TimelineHead before =
        heads.stream()
            .filter(head -> head.startMillis() <= millis)
            .max(Comparator.comparingLong(TimelineHead::endMillis))
            .orElse(heads.getFirst());
    return heads.stream()
        .filter(head -> millis <= head.endMillis() && head.includes(before))
        .findFirst()
        .orElse(before);
  }

  private static IOException ambiguous(List<TimelineHead> heads) {
    return new IOException(
        "--until matches several histories; choose one with --timeline: "
            + heads.stream().map(TimelineHead::name).collect(Collectors.joining(", ")));
  }

  /** What the operator must know about the clock that gave the commits their times. */
  public List<String> notes() {
    return notes;
  }

  public Manifest backup() {
    return backup;
  }

  Inventory inventory() {
    return inventory;
  }

  Repository repository() {
    return inventory.repository();
  }

  public TimelineHead head() {
    return head;
  }

  public long stopLsn() {
    return stopLsn;
  }

  /** Whether that log is a prefix of the one to restore. */
  boolean passesThrough(LogSummary log) {
    return log.endLsn() <= stopLsn
        && head.timelines().contains(log.timelines().idAt(log.endLsn()), log.endLsn());
  }

  ArchivedRedo redoFrom(long lsn) {
    return new ArchivedRedo(inventory, head, lsn);
  }
}
