package io.polarj.backup.restore;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.LogicalRecord;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.engine.redo.RedoGroup;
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

  RestorePlan(Inventory inventory, TimelineHead head, Manifest backup, RestorePoint point)
      throws IOException {
    this.inventory = inventory;
    this.head = head;
    this.backup = backup;
    stopLsn =
        switch (point) {
          case RestorePoint.Latest() -> head.endLsn();
          case RestorePoint.Lsn(long lsn) -> lsn;
          case RestorePoint.Time(long millis) -> lsnAt(millis);
        };
  }

  /** Restores one backup without the archive. Damage to other objects does not matter. */
  public static RestorePlan of(Inventory inventory, String backupId) throws IOException {
    Manifest backup = manifest(inventory, backupId);
    return new RestorePlan(inventory, TimelineHead.of(backup), backup, new RestorePoint.Latest());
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
    if (!reaches(head, point)) {
      throw new IOException(
          "--until lies after the end of the backups and the redo archive (%s, LSN %d); omit it to restore the latest state"
              .formatted(Instant.ofEpochMilli(head.endMillis()), head.endLsn()));
    }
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
    for (Manifest backup : candidates.reversed()) {
      if (precedes(backup, point)) {
        return new RestorePlan(inventory, head, backup, point);
      }
    }
    Manifest oldest = candidates.getFirst();
    throw new IOException(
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
    List<TimelineHead> reaching =
        inventory.heads().stream().filter(head -> reaches(head, point)).toList();
    return switch (point) {
      case RestorePoint.Latest() -> latest;
      case RestorePoint.Lsn(long lsn) -> {
        List<TimelineHead> known =
            reaching.stream().filter(head -> head.timelines().idAt(lsn) != 0).toList();
        if (known.stream().map(head -> head.timelines().idAt(lsn)).distinct().count() > 1) {
          throw ambiguous(known);
        }
        yield known.isEmpty() ? latest : known.getFirst();
      }
      case RestorePoint.Time(long millis) -> activeAt(inventory.heads(), reaching, millis);
    };
  }

  /** The timeline that was running at that time, or else the successor of the last one before. */
  private static TimelineHead activeAt(
      List<TimelineHead> heads, List<TimelineHead> reaching, long millis) throws IOException {
    List<TimelineHead> running =
        reaching.stream().filter(head -> head.startMillis() <= millis).toList();
    if (!running.isEmpty()) {
      if (!running.stream().allMatch(running.getLast()::includes)) {
        throw ambiguous(running);
      }
      return running.getLast();
    }
    TimelineHead before =
        heads.stream()
            .filter(head -> head.startMillis() <= millis)
            .max(Comparator.comparingLong(TimelineHead::endMillis))
            .orElse(heads.getFirst());
    return reaching.stream().filter(head -> head.includes(before)).findFirst().orElse(before);
  }

  private static IOException ambiguous(List<TimelineHead> heads) {
    return new IOException(
        "--until matches several histories; choose one with --timeline: "
            + heads.stream().map(TimelineHead::name).collect(Collectors.joining(", ")));
  }

  private static boolean reaches(TimelineHead head, RestorePoint point) {
    return switch (point) {
      case RestorePoint.Latest() -> true;
      case RestorePoint.Lsn(long lsn) -> lsn <= head.endLsn();
      case RestorePoint.Time(long millis) -> millis <= head.endMillis();
    };
  }

  private static boolean precedes(Manifest backup, RestorePoint point) {
    return switch (point) {
      case RestorePoint.Latest() -> true;
      case RestorePoint.Lsn(long lsn) -> backup.endLsn() <= lsn;
      case RestorePoint.Time(long millis) -> backup.millis() <= millis;
    };
  }

  /** Stops after the last timed record: untimed redo after it may belong to a later statement. */
  private long lsnAt(long millis) throws IOException {
    long lsn = backup.endLsn();
    ArchivedRedo redo = redoFrom(lsn);
    if (millis == backup.millis() && redo.gap().isPresent()) {
      return lsn; // A backup's own time needs no archive.
    }
    try (Step step = Step.ofBytes("finding the restore point", head.endLsn() - lsn, _ -> {})) {
      for (RedoGroup group; (group = redo.next()) != null; ) {
        step.advance(group.endLsn() - group.startLsn());
        long time =
            LogicalRecord.of(group).stream().mapToLong(LogicalRecord::millis).max().orElse(0);
        if (time > millis) {
          break;
        }
        if (time != 0) {
          lsn = group.endLsn();
        }
      }
    }
    return lsn;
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
