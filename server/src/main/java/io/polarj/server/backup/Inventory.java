package io.polarj.server.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The backups, timelines and redo segments in a repository at one moment. */
public final class Inventory {
  private final Repository repository;
  private final List<String> damage = new ArrayList<>();
  private final List<Manifest> backups;
  private final List<String> timelineKeys;
  private final List<TimelineHead> archives;
  private final List<Segment> segments;
  private final Map<Long, TimelineHead> heads = new LinkedHashMap<>();

  /** An unbroken range of restorable points that ends at the head of a timeline. */
  public record Window(String timeline, long fromMillis, long fromLsn, long toMillis, long toLsn) {}

  public Inventory(Repository repository) throws IOException {
    this(repository, true);
  }

  /**
   * Takes each timeline's range from its head, and so does not notice a lost segment. Servers use
   * it, because a busy database adds a segment every second and the listing can exhaust a heap.
   */
  public static Inventory withoutSegments(Repository repository) throws IOException {
    return new Inventory(repository, false);
  }

  private Inventory(Repository repository, boolean listSegments) throws IOException {
    repository.requireExists();
    this.repository = repository;
    backups = readAll(Manifest.keys(repository), Manifest.class);
    timelineKeys = TimelineHead.keys(repository);
    archives = readAll(timelineKeys, TimelineHead.class);
    // Listed after the heads, because a running archiver writes them in the opposite order.
    segments = listSegments ? Segment.list(repository) : ranges(archives);
    Set<Long> known = new HashSet<>();
    Stream.concat(archives.stream(), backups.stream().map(TimelineHead::of))
        .forEach(head -> {
          heads.merge(
              head.id(), head, (first, later) -> first.advance(later.endLsn(), later.endMillis()));
          head.timelines().entries().forEach(timeline -> known.add(timeline.id()));
        });
    for (Segment segment : segments) {
      heads.computeIfPresent(segment.timeline(), (_, head) -> head.advance(segment.endLsn(), 0));
      if (known.add(segment.timeline())) {
        damage.add(
            new DamagedObjectException(
                    repository,
                    TimelineHead.PREFIX + TimelineHead.name(segment.timeline()),
                    "is missing or damaged")
                .getMessage());
      }
    }
  }

  private static List<Segment> ranges(List<TimelineHead> archives) {
    return archives.stream()
        .map(head -> new Segment(head.id(), head.startLsn(), head.endLsn()))
        .sorted(Comparator.comparingLong(Segment::startLsn))
        .toList();
  }

  private <T> List<T> readAll(List<String> keys, Class<T> type) throws IOException {
    List<T> values = new ArrayList<>();
    for (String key : keys) {
      try {
        values.add(repository.readJson(key, type));
      } catch (DamagedObjectException e) {
        damage.add(e.getMessage());
      }
    }
    return List.copyOf(values);
  }

  Repository repository() {
    return repository;
  }

  /** The readable backups, oldest first. */
  public List<Manifest> backups() {
    return backups;
  }

  /** One message for each manifest or timeline that cannot be read. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** The keys of all heads, including damaged ones. */
  List<String> timelineKeys() {
    return timelineKeys;
  }

  /** The heads as the archivers wrote them. */
  List<TimelineHead> archives() {
    return archives;
  }

  List<Segment> segments() {
    return segments;
  }

  /** The furthest known point of each timeline, in the order in which the timelines began. */
  List<TimelineHead> heads() {
    return heads.values().stream()
        .sorted(Comparator.comparingLong(TimelineHead::startMillis))
        .toList();
  }

  /** The heads that no later timeline continues. The most recently active one comes last. */
  List<TimelineHead> leaves() {
    List<TimelineHead> leaves = new ArrayList<>();
    for (TimelineHead head : heads()) {
      leaves.removeIf(head::includes);
      leaves.add(head);
    }
    leaves.sort(Comparator.comparingLong(head -> Math.max(head.startMillis(), head.endMillis())));
    return leaves;
  }

  /** The backups in the history of a head, oldest first. */
  List<Manifest> backupsOf(TimelineHead head) {
    return backups.stream().filter(backup -> head.includes(TimelineHead.of(backup))).toList();
  }

  public List<Window> windows() {
    List<Window> windows = new ArrayList<>();
    for (TimelineHead head : leaves()) {
      backupsOf(head).stream()
          .filter(backup -> new ArchivedRedo(this, head, backup.endLsn()).gap().isEmpty())
          .findFirst()
          .ifPresent(first ->
              windows.add(
                  new Window(
                      head.name(),
                      first.millis(),
                      first.endLsn(),
                      Math.max(first.millis(), head.endMillis()),
                      head.endLsn())));
    }
    return windows;
  }
}
