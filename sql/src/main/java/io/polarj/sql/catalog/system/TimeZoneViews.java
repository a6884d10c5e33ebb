package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.MYSQL;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The time zone tables of the mysql schema, computed from the rules that the server uses. */
final class TimeZoneViews {
  /** MySQL's tables also end with the range of a 32-bit time. */
  private static final Instant FIRST = Instant.ofEpochSecond(Integer.MIN_VALUE);

  private static final Instant LAST = Instant.ofEpochSecond(Integer.MAX_VALUE);

  private record Type(ZoneOffset offset, boolean daylightSaving) {
    static Type at(Instant instant, ZoneRules rules) {
      return new Type(rules.getOffset(instant), rules.isDaylightSavings(instant));
    }

    /** Java has no historical abbreviations, so this is the numeric form of the tz database. */
    String abbreviation() {
      return offset.equals(ZoneOffset.UTC)
          ? "UTC"
          : offset.getId().replace(":00", "").replace(":", "");
    }
  }

  private TimeZoneViews() {}

  static List<VirtualTable> tables() {
    return List.of(
        perZone("time_zone", _ -> Stream.of(Row.of("Use_leap_seconds", false))),
        perZone("time_zone_name", name -> Stream.of(Row.of("Name", name))),
        perZone("time_zone_transition", name -> transitionRows(ZoneId.of(name).getRules())),
        perZone("time_zone_transition_type", name -> typeRows(ZoneId.of(name).getRules())));
  }

  private static VirtualTable perZone(String table, Function<String, Stream<Row>> rows) {
    return VirtualTable.in(MYSQL, table)
        .namedRows(_ -> {
          List<String> names = ZoneId.getAvailableZoneIds().stream().sorted().toList();
          return IntStream.range(0, names.size())
              .boxed()
              .flatMap(i -> rows.apply(names.get(i)).map(row -> row.and("Time_zone_id", i + 1)));
        });
  }

  /** The start of the range, and each change of the offset in it. */
  private static List<Instant> changes(ZoneRules rules) {
    List<Instant> changes = new ArrayList<>(List.of(FIRST));
    for (ZoneOffsetTransition next = rules.nextTransition(FIRST);
        next != null && next.getInstant().isBefore(LAST);
        next = rules.nextTransition(next.getInstant())) {
      changes.add(next.getInstant());
    }
    return changes;
  }

  private static List<Type> types(ZoneRules rules) {
    return changes(rules).stream().map(instant -> Type.at(instant, rules)).distinct().toList();
  }

  private static Stream<Row> transitionRows(ZoneRules rules) {
    List<Type> types = types(rules);
    return changes(rules).stream()
        .skip(1)
        .map(instant ->
            Row.of("Transition_time", instant.getEpochSecond())
                .and("Transition_type_id", types.indexOf(Type.at(instant, rules))));
  }

  private static Stream<Row> typeRows(ZoneRules rules) {
    List<Type> types = types(rules);
    return types.stream()
        .map(type ->
            Row.of("Transition_type_id", types.indexOf(type))
                .and("Offset", type.offset().getTotalSeconds())
                .and("Is_DST", type.daylightSaving())
                .and("Abbreviation", type.abbreviation()));
  }
}
