package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.ReadAhead;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The backups, timelines and redo segments in a repository at one moment. */
public final class Inventory {
  private static final int SEGMENTS_SEARCHED_FOR_TIME = 16;

  private final Repository repository;
  private final SegmentReader segmentReader;
  private final List<String> damage = new ArrayList<>();
  private final Catalog.Comparison catalog;
  private final Set<String> unreadableHeads = new TreeSet<>();
  private final List<Manifest> backups;
  private final List<String> timelineKeys;
  private final List<TimelineHead> archives;
  private final List<Segment> segments;
  private final Map<Long, TimelineHead> heads = new LinkedHashMap<>();

  /** An unbroken range of restorable points in the history of a timeline. */
  public record Window(String timeline, long fromMillis, long fromLsn, long toMillis, long toLsn) {}

  public Inventory(Repository repository) throws IOException {
    this(repository, true);
  }

  /**
   * Merges adjacent segments, so it takes little memory but cannot be used to read redo. Servers
   * use it.
   */
  public static Inventory ofRanges(Repository repository) throws IOException {
    return new Inventory(repository, false);
  }

  private Inventory(Repository repository, boolean listSegments) throws IOException {
    repository.requireExists();
    this.repository = repository;
    segmentReader = new SegmentReader(repository);
    catalog = new Catalog(repository).compare();
    backups = readAll(Manifest.keys(repository), Manifest.class);
    timelineKeys = TimelineHead.keys(repository);
    archives = readAll(timelineKeys, TimelineHead.class);
    // Listed after the heads, because a running archiver writes them in the opposite order.
    segments = listSegments ? Segment.list(repository) : Segment.ranges(repository);
    Stream.concat(archives.stream(), backups.stream().map(TimelineHead::of))
        .forEach(head -> heads.merge(head.id(), head, TimelineHead::merge));
    for (Segment segment : segments) {
      heads.computeIfPresent(segment.timeline(), (_, head) -> head.advance(segment.endLsn()));
    }
    unreadableHeads.addAll(timelineKeys);
    archives.forEach(head -> unreadableHeads.remove(head.key()));
    catalog.damage().ifPresent(damage::add);
    catalog.lost().stream().filter(this::mayHideNewerState).map(this::lost).forEach(damage::add);
    catalog.lost().stream()
        .filter(key -> key.startsWith(TimelineHead.PREFIX))
        .forEach(unreadableHeads::add);
    findRedoWithoutHead();
  }

  private boolean mayHideNewerState(String key) {
    return key.startsWith(TimelineHead.PREFIX)
        || (key.startsWith(Manifest.PREFIX)
            && backups.stream().allMatch(backup -> backup.key().compareTo(key) < 0));
  }

  private String lost(String key) {
    return new DamagedObjectException(repository, key, "is missing, but the catalog lists it")
        .getMessage();
  }

  /**
   * An archiver writes its head before any redo, so each segment lies in the history of a head. A
   * manifest is no substitute, because it does not show where the archive ends.
   */
  private void findRedoWithoutHead() throws IOException {
    Map<Long, Long> limits = new HashMap<>();
    archives.forEach(head -> addLimits(head, limits));
    // A merge can store redo again after a prune has removed it and its timeline.
    long prunedLsn =
        archives.isEmpty() ? 0 : backups.stream().mapToLong(Manifest::endLsn).min().orElse(0);
    List<String> keys =
        segments.stream()
            .filter(segment ->
                segment.endLsn() > Math.max(prunedLsn, limits.getOrDefault(segment.timeline(), 0L)))
            .map(segment -> TimelineHead.PREFIX + TimelineHead.name(segment.timeline()))
            .distinct()
            .toList();
    // An archiver may have started since the heads were listed.
    if (!keys.isEmpty() && timelineKeys.containsAll(TimelineHead.keys(repository))) {
      for (String key : keys) {
        if (unreadableHeads.add(key)) {
          damage.add(
              new DamagedObjectException(
                      repository, key, "is missing, so the end of its archived redo is unknown")
                  .getMessage());
        }
      }
    }
  }

  /** Adds the LSN up to which the head's history follows each of its timelines. */
  private static void addLimits(TimelineHead head, Map<Long, Long> limits) {
    long limit = Long.MAX_VALUE;
    for (Timelines.Timeline timeline : head.timelines().entries().reversed()) {
      limits.merge(timeline.id(), limit, Math::max);
      limit = timeline.forkLsn();
    }
  }

  private <T> List<T> readAll(List<String> keys, Class<T> type) throws IOException {
    List<T> values = new ArrayList<>();
    ReadAhead<String, byte[]> objects = new ReadAhead<>(keys, repository::read);
    for (String key : keys) {
      try {
        values.add(repository.parseJson(key, objects.next(), type));
      } catch (DamagedObjectException e) {
        damage.add(e.getMessage());
      }
    }
    return List.copyOf(values);
  }

  public Repository repository() {
    return repository;
  }

  /** The readable backups, in the order of their creation. */
  public List<Manifest> backups() {
    return backups;
  }

  /** One message for each unreadable object that may describe a state which the others lack. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** The {@link #damage}, and all other objects of the {@link Catalog} that are missing. */
  public List<String> damageAndLosses() {
    return Stream.concat(damage.stream(), catalog.lost().stream().map(this::lost))
        .distinct()
        .toList();
  }

  /** The keys that the {@link Catalog} lists in vain. */
  public List<String> lostKeys() {
    return catalog.lost();
  }

  /** The keys of the heads that are damaged, or known to be missing. */
  public List<String> unreadableHeads() {
    return List.copyOf(unreadableHeads);
  }

  /** Why the {@link Catalog} cannot be read, if the target should have one. */
  public Optional<String> catalogDamage() {
    return catalog.damage();
  }

  boolean hasCatalog() {
    return catalog.exists();
  }

  /** Reads the head again, because a running archiver has usually advanced it since the listing. */
  boolean hasRedoPastHead(TimelineHead history) throws IOException {
    long endLsn =
        segments.stream()
            .filter(segment -> segment.timeline() == history.id())
            .mapToLong(Segment::endLsn)
            .max()
            .orElse(0);
    return archives.stream().anyMatch(head -> head.id() == history.id() && head.endLsn() < endLsn)
        && repository.readJson(history.key(), TimelineHead.class).endLsn() < endLsn;
  }

  /** The keys of all heads, including damaged ones. */
  public List<String> timelineKeys() {
    return timelineKeys;
  }

  /** The heads as the archivers wrote them. */
  public List<TimelineHead> archives() {
    return archives;
  }

  public List<Segment> segments() {
    return segments;
  }

  /** Returns the groups of a segment, even if it has been merged since it was listed. */
  public byte[] read(Segment segment) throws IOException {
    return segmentReader.read(segment);
  }

  /** The furthest known point of each timeline, in the order in which the timelines began. */
  public List<TimelineHead> heads() {
    return heads.values().stream()
        .sorted(Comparator.comparingLong(TimelineHead::startMillis))
        .toList();
  }

  /** The heads that no later timeline continues. The most recently active one comes last. */
  public List<TimelineHead> leaves() {
    List<TimelineHead> leaves = new ArrayList<>();
    // By LSN, because the clock of a successor may be behind.
    for (TimelineHead head :
        heads().stream().sorted(Comparator.comparingLong(TimelineHead::endLsn)).toList()) {
      leaves.removeIf(head::includes);
      leaves.add(head);
    }
    leaves.sort(Comparator.comparingLong(head -> Math.max(head.startMillis(), head.endMillis())));
    return leaves;
  }

  /**
   * The backups in the history of a head, by LSN. That of a lagging standby precedes older ones.
   */
  public List<Manifest> backupsOf(TimelineHead head) {
    return backups.stream()
        .filter(backup -> head.includes(TimelineHead.of(backup)))
        .sorted(Comparator.comparingLong(Manifest::endLsn))
        .toList();
  }

  /** The damage, the losses, and the gaps that keep the end of a history from being restored. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(damageAndLosses());
    for (TimelineHead head : leaves()) {
      afterNewestBackup(head)
          .flatMap(ArchivedRedo::gap)
          .ifPresent(gap -> problems.add(gap.getMessage()));
    }
    return problems;
  }

  /** Empty if the head's history has no backup. */
  Optional<ArchivedRedo> afterNewestBackup(TimelineHead head) {
    return backupsOf(head).reversed().stream()
        .findFirst()
        .map(newest -> new ArchivedRedo(this, head, newest.endLsn()));
  }

  /**
   * Each window begins at a backup, and ends at the next gap or at the head. A backup that no redo
   * continues has none, unless it is the head.
   */
  public List<Window> windows() throws IOException {
    List<Window> windows = new ArrayList<>();
    for (TimelineHead head : leaves()) {
      long covered = 0;
      for (Manifest backup : backupsOf(head)) {
        if (backup.endLsn() <= covered) {
          continue;
        }
        Optional<Segment> gap = new ArchivedRedo(this, head, backup.endLsn()).missing();
        covered = gap.map(Segment::startLsn).orElse(head.endLsn());
        if (gap.isEmpty() || covered > backup.endLsn()) {
          long fromMillis = earliestBackupMillis(head, backup.endLsn(), covered);
          long toMillis = gap.isEmpty() ? head.endMillis() : timeBefore(head, covered);
          windows.add(
              new Window(
                  head.name(),
                  fromMillis,
                  backup.endLsn(),
                  Math.max(fromMillis, toMillis),
                  covered));
        }
      }
    }
    return windows;
  }

  private long earliestBackupMillis(TimelineHead head, long fromLsn, long toLsn) {
    return backupsOf(head).stream()
        .filter(backup -> backup.endLsn() >= fromLsn && backup.endLsn() <= toLsn)
        .mapToLong(Manifest::millis)
        .min()
        .orElseThrow();
  }

  /**
   * The last time that is known to be complete before a gap, or 0. Further commits may share the
   * millisecond of the last archived one.
   */
  private long timeBefore(TimelineHead head, long gapLsn) throws IOException {
    TreeMap<Long, Segment> last = new TreeMap<>();
    Segment.forEach(
        repository,
        segment -> {
          if (precedes(head, gapLsn, segment, segment.startLsn() + 1)) {
            last.merge(segment.startLsn(), segment, (a, b) -> a.covers(b) ? a : b);
            if (last.size() > SEGMENTS_SEARCHED_FOR_TIME) {
              last.pollFirstEntry();
            }
          }
        });
    for (Segment segment : last.reversed().values()) {
      long millis = newestTime(head, gapLsn, segment);
      if (millis != 0) {
        return millis - 1;
      }
    }
    return 0;
  }

  /** Whether the segment's redo up to the LSN lies before a gap in the head's history. */
  private static boolean precedes(TimelineHead head, long gapLsn, Segment segment, long lsn) {
    return lsn <= gapLsn && head.timelines().contains(segment.timeline(), lsn);
  }

  private long newestTime(TimelineHead head, long gapLsn, Segment segment) throws IOException {
    try {
      return RedoGroup.split(segment.startLsn(), read(segment)).stream()
          .filter(group -> precedes(head, gapLsn, segment, group.endLsn()))
          .flatMap(group -> LogicalRecord.of(group).stream())
          .mapToLong(LogicalRecord::millis)
          .max()
          .orElse(0);
    } catch (DamagedObjectException e) {
      damage.add(e.getMessage());
      return 0;
    }
  }
}
