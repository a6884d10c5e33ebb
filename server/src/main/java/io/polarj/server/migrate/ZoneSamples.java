package io.polarj.server.migrate;

import com.google.common.base.Splitter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The offsets of a server's time zone at fixed instants. They identify the zone SYSTEM, of which a
 * server reports only an ambiguous abbreviation.
 */
record ZoneSamples(List<Integer> offsetSeconds) {
  /** From 1970 to 2037. The step is no multiple of a week or a day, as transitions are. */
  private static final List<Instant> INSTANTS =
      LongStream.rangeClosed(1, 1000).mapToObj(i -> Instant.ofEpochSecond(i * 2_140_000)).toList();

  static ZoneSamples of(Client server, String zone) {
    String query =
        INSTANTS.stream()
            .map(instant ->
                "TIMESTAMPDIFF(SECOND, '%1$s', CONVERT_TZ('%1$s', '+00:00', %2$s))"
                    .formatted(
                        instant.atOffset(ZoneOffset.UTC).toLocalDateTime(), Client.quote(zone)))
            .collect(Collectors.joining(", ", "SELECT CONCAT_WS(',', ", ") offsets"));
    return new ZoneSamples(
        Splitter.on(',').splitToStream(server.value(query)).map(Integer::valueOf).toList());
  }

  /** The offset if it is constant, and otherwise the named zone that agrees most often. */
  String nearestZone() {
    if (Set.copyOf(offsetSeconds).size() == 1) {
      return ZoneOffset.ofTotalSeconds(offsetSeconds.getFirst()).getId().replace("Z", "+00:00");
    }
    // Among aliases, prefer Europe/Berlin to Arctic/Longyearbyen.
    return ZoneId.getAvailableZoneIds().stream()
        .sorted()
        .max(
            Comparator.comparingLong(this::agreements)
                .thenComparing(zone -> zone.matches("(America|Asia|Australia|Europe)/.*")))
        .orElseThrow();
  }

  private long agreements(String zone) {
    ZoneRules rules = ZoneId.of(zone).getRules();
    return IntStream.range(0, INSTANTS.size())
        .filter(i -> rules.getOffset(INSTANTS.get(i)).getTotalSeconds() == offsetSeconds.get(i))
        .count();
  }
}
