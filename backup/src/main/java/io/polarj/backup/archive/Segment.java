package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.RedoFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An archived range of whole redo groups of one timeline. Segments may overlap. */
public record Segment(long timeline, long startLsn, long endLsn) {
  /** The archiver ends a segment after this much redo, and merges smaller ones up to it. */
  static final long TARGET_BYTES = 4 << 20;

  /** By the start. A segment precedes those that it covers. */
  static final Comparator<Segment> ORDER =
      Comparator.comparingLong(Segment::startLsn)
          .thenComparingLong(segment -> -segment.endLsn)
          .thenComparingLong(Segment::timeline);

  private static final String LAST_MERGE = "last-merge";
  private static final int MAX_LISTINGS = 3;
  private static final Pattern KEY = Pattern.compile("redo/([0-9a-f]{16})/(\\d{18})-(\\d{18})");

  /** All segments, ordered by their start. */
  public static List<Segment> list(Repository repository) throws IOException {
    List<Segment> segments = new ArrayList<>();
    forEach(repository, segments::add);
    return segments.stream().distinct().sorted(ORDER).toList();
  }

  /**
   * The unbroken ranges that the segments of each timeline cover, ordered by their start. They are
   * merged during the listing, because a busy database adds a segment every second.
   */
  public static List<Segment> ranges(Repository repository) throws IOException {
    Map<Long, TreeMap<Long, Segment>> byTimeline = new HashMap<>();
    forEach(
        repository,
        segment ->
            segment.mergeInto(byTimeline.computeIfAbsent(segment.timeline, _ -> new TreeMap<>())));
    return byTimeline.values().stream()
        .flatMap(ranges -> ranges.values().stream())
        .sorted(Comparator.comparingLong(Segment::startLsn))
        .toList();
  }

  private void mergeInto(TreeMap<Long, Segment> rangesByStart) {
    long start = startLsn;
    long end = endLsn;
    Map.Entry<Long, Segment> last;
    while ((last = rangesByStart.floorEntry(end)) != null && last.getValue().endLsn >= start) {
      Segment touching = rangesByStart.remove(last.getKey());
      start = Math.min(start, touching.startLsn);
      end = Math.max(end, touching.endLsn);
    }
    rangesByStart.put(start, new Segment(timeline, start, end));
  }

  /** Call it after storing merged segments, and before deleting their parts. */
  static void announceMerge(Repository repository) throws IOException {
    repository.writeJson(LAST_MERGE, UUID.randomUUID());
  }

  /**
   * Visits every segment at least once. A listing can miss both a merged segment and its parts, so
   * it is repeated if a merge was announced meanwhile.
   */
  static void forEach(Repository repository, Consumer<Segment> visitor) throws IOException {
    byte[] before = lastMerge(repository);
    for (int listing = 0; listing < MAX_LISTINGS; listing++) {
      listOnce(repository, visitor);
      byte[] after = lastMerge(repository);
      if (Arrays.equals(before, after)) {
        return;
      }
      before = after;
    }
  }

  /** Only a change matters, so a damaged announcement counts as none. */
  private static byte[] lastMerge(Repository repository) throws IOException {
    try {
      return repository.store().get(LAST_MERGE).orElse(null);
    } catch (DamagedObjectException _) {
      return null;
    }
  }

  private static void listOnce(Repository repository, Consumer<Segment> visitor)
      throws IOException {
    repository.forEachKey(
        "redo/",
        name -> {
          Matcher key = KEY.matcher(name);
          if (key.matches()) {
            visitor.accept(
                new Segment(
                    Long.parseUnsignedLong(key.group(1), 16),
                    Long.parseLong(key.group(2)),
                    Long.parseLong(key.group(3))));
          }
        });
  }

  boolean covers(Segment other) {
    return timeline == other.timeline && startLsn <= other.startLsn && other.endLsn <= endLsn;
  }

  /** The position of an LSN in the segment's content. */
  int offsetOf(long lsn) {
    return Math.toIntExact(RedoFormat.position(lsn) - RedoFormat.position(startLsn));
  }

  public String key() {
    return String.format(Locale.ROOT, "redo/%016x/%018d-%018d", timeline, startLsn, endLsn);
  }
}
