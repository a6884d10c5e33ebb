package io.polarj.server.backup;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An archived range of whole redo groups of one timeline. Segments may overlap. */
record Segment(long timeline, long startLsn, long endLsn) {
  private static final Pattern KEY = Pattern.compile("redo/([0-9a-f]{16})/(\\d{18})-(\\d{18})");

  /** All segments, ordered by their start. */
  static List<Segment> list(Repository repository) throws IOException {
    return repository.store().list("redo/").stream()
        .map(KEY::matcher)
        .filter(Matcher::matches)
        .map(key ->
            new Segment(
                Long.parseUnsignedLong(key.group(1), 16),
                Long.parseLong(key.group(2)),
                Long.parseLong(key.group(3))))
        .sorted(Comparator.comparingLong(Segment::startLsn))
        .toList();
  }

  String key() {
    return String.format(Locale.ROOT, "redo/%016x/%018d-%018d", timeline, startLsn, endLsn);
  }
}
