package io.polarj.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An archived range of whole redo groups of one timeline. Segments may overlap. */
record Segment(long timeline, long startLsn, long endLsn) {
  private static final Pattern KEY = Pattern.compile("redo/([0-9a-f]{16})/(\\d{18})-(\\d{18})");

  /** All segments, ordered by their start. */
  static List<Segment> list(Repository repository) throws IOException {
    List<Segment> segments = new ArrayList<>();
    forEach(repository, segments::add);
    segments.sort(Comparator.comparingLong(Segment::startLsn));
    return segments;
  }

  /**
   * The unbroken ranges that the segments of each timeline cover, ordered by their start. They are
   * merged during the listing, because a busy database adds a segment every second.
   */
  static List<Segment> ranges(Repository repository) throws IOException {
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

  static void forEach(Repository repository, Consumer<Segment> visitor) throws IOException {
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

  String key() {
    return String.format(Locale.ROOT, "redo/%016x/%018d-%018d", timeline, startLsn, endLsn);
  }
}
