package io.polarj.binlog.follow;

import com.google.common.base.Splitter;
import io.polarj.sql.metadata.variable.NamedZone;
import io.polarj.sql.metadata.variable.TimeZones;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.TemporalParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The local time zone that stands for one of the source's. The source has no usable name for its
 * zone SYSTEM, and its rules for a named zone can have another age, so the two are matched by their
 * offsets.
 *
 * @param exact whether the offsets agree over the whole range of TIMESTAMP. If not, the zone is the
 *     nearest one.
 * @param system whether the source converts with its operating system's rules
 */
record SourceZone(NamedZone local, boolean exact, boolean system) {
  private static final long SAMPLE_SECONDS = Duration.ofDays(10).toSeconds();

  /** For an offset, or a zone that the source has not used. */
  static SourceZone of(NamedZone zone) {
    return new SourceZone(zone, true, false);
  }

  /** The connection's session must be in the zone. */
  static SourceZone identify(String name, BinlogConnection source) throws IOException {
    boolean system = name.equals("SYSTEM");
    Map<Instant, Integer> offsets =
        offsets(
            source,
            LongStream.iterate(
                    SAMPLE_SECONDS,
                    second -> second < Integer.MAX_VALUE,
                    second -> second + SAMPLE_SECONDS)
                .mapToObj(Instant::ofEpochSecond)
                .toList());
    List<NamedZone> candidates = candidates(name, offsets.values().iterator().next());
    List<NamedZone> matches =
        candidates.stream().filter(zone -> errors(zone, offsets).findAny().isEmpty()).toList();
    offsets.putAll(
        offsets(
            source, matches.stream().flatMap(SourceZone::aroundTransitions).distinct().toList()));
    NamedZone best =
        (matches.isEmpty() ? candidates : matches)
            .stream()
                .map(zone -> Map.entry(zone, errors(zone, offsets).count()))
                .min(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    return new SourceZone(best, errors(best, offsets).findAny().isEmpty(), system);
  }

  /** In the order of preference. An event shows the name, so Europe/ precedes its alias Arctic/. */
  private static List<NamedZone> candidates(String name, int offsetSeconds) {
    Stream<String> regions =
        ZoneId.getAvailableZoneIds().stream()
            .sorted(
                Comparator.comparing(
                        (String id) -> !id.matches("(America|Asia|Australia|Europe)/.*"))
                    .thenComparing(Comparator.naturalOrder()));
    String offset = ZoneOffset.ofTotalSeconds(offsetSeconds).getId().replace("Z", "+00:00");
    return Stream.concat(Stream.of(name, offset), regions)
        .filter(id -> !id.equals("SYSTEM") && TimeZones.find(id) != null)
        .map(NamedZone::of)
        .toList();
  }

  private static Stream<Instant> errors(NamedZone zone, Map<Instant, Integer> offsets) {
    ZoneRules rules = zone.zone().getRules();
    return offsets.keySet().stream()
        .filter(at -> rules.getOffset(at).getTotalSeconds() != offsets.get(at));
  }

  private static Stream<Instant> aroundTransitions(NamedZone zone) {
    ZoneRules rules = zone.zone().getRules();
    return Stream.iterate(
            rules.nextTransition(Instant.ofEpochSecond(SAMPLE_SECONDS)),
            next -> next != null && next.toEpochSecond() < Integer.MAX_VALUE,
            last -> rules.nextTransition(last.getInstant()))
        .map(ZoneOffsetTransition::getInstant)
        .flatMap(at -> Stream.of(at.minusSeconds(1), at));
  }

  private static Map<Instant, Integer> offsets(BinlogConnection source, List<Instant> instants)
      throws IOException {
    Map<Instant, Integer> offsets = new HashMap<>();
    if (!instants.isEmpty()) {
      String query =
          instants.stream()
              .map(at -> "FROM_UNIXTIME(" + at.getEpochSecond() + ")")
              .collect(Collectors.joining(",", "SELECT CONCAT_WS(',', ", ") times"));
      Iterator<String> times =
          Splitter.on(',').split(source.row(query)[0].replace(' ', 'T')).iterator();
      for (Instant at : instants) {
        offsets.put(
            at,
            (int)
                (LocalDateTime.parse(times.next()).toEpochSecond(ZoneOffset.UTC)
                    - at.getEpochSecond()));
      }
    }
    return offsets;
  }

  /**
   * Whether the source and PolarJ take a local time for the same instant. In the zone SYSTEM, the
   * choice for a repeated time depends on the season in which the source was started.
   */
  boolean agreesOn(Object value) {
    DateFields fields =
        switch (value) {
          case LocalDateTime time -> DateFields.of(time);
          case LocalDate date -> DateFields.of(date.atStartOfDay());
          case String _, Number _ -> parse(value.toString());
          case byte[] bytes -> parse(new String(bytes, StandardCharsets.ISO_8859_1));
          case null, default -> DateFields.ZERO;
        };
    return !fields.isCalendarDate()
        || agreesAlways()
        || (exact && local.zone().getRules().getValidOffsets(fields.toDateTime()).size() < 2);
  }

  private static DateFields parse(String text) {
    TemporalParser.ParsedDate parsed = TemporalParser.date(text);
    return parsed == null ? DateFields.ZERO : parsed.fields();
  }

  boolean agreesAlways() {
    return exact && (!system || local.zone().getRules().isFixedOffset());
  }

  /** Why {@link #agreesOn} is false. */
  String disagreement() {
    return exact
        ? "a time occurs twice in the source's time zone SYSTEM, and the log does not say which one was meant"
        : "PolarJ has no time zone with the source's rules (the nearest is " + local + ")";
  }
}
