package io.polarj.server.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.binlog.codec.EventVerifier;
import io.polarj.binlog.codec.GtidEvent;
import io.polarj.binlog.codec.JsonDiffs;
import io.polarj.binlog.codec.LogEvent;
import io.polarj.binlog.codec.PayloadEvents;
import io.polarj.binlog.codec.QueryEvent;
import io.polarj.binlog.codec.RowsEvent;
import io.polarj.binlog.codec.TableMap;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionServices;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Decodes seeded mutations of real events. Each must decode or fail with a SQL error. */
final class EventMutations {
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 2_000_000 : 30_000;

  private final TableDef table;
  private final Execution context;

  EventMutations(SessionServices services, String schema, String name) {
    table = services.table(schema, name);
    context = new Execution(null, new Session(0, services, false), null, null);
  }

  void run(List<byte[]> events, long seed) {
    TableMap map =
        events.stream()
            .map(EventMutations::verified)
            .filter(event -> event.kind() == LogEvent.Kind.TABLE_MAP)
            .map(TableMap::new)
            .findFirst()
            .orElseThrow();
    SplittableRandom random = new SplittableRandom(seed);
    int refused = 0;
    for (int round = 0; round < ROUNDS; round++) {
      byte[] original = events.get(random.nextInt(events.size()));
      byte[] bytes =
          Arrays.copyOf(
              original,
              random.nextInt(5) == 0 ? random.nextInt(23, original.length + 9) : original.length);
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] =
            (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-4, 4));
      }
      try {
        decode(verified(Relay.sealed(bytes)), map);
      } catch (SqlException e) {
        refused++;
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ", event " + HexFormat.of().formatHex(bytes), e);
      }
    }
    assertThat(refused).isBetween(ROUNDS / 20, ROUNDS - ROUNDS / 20);
  }

  private static LogEvent verified(byte[] bytes) {
    return new EventVerifier(true).verify(bytes, 0);
  }

  private void decode(LogEvent event, TableMap map) {
    switch (event.kind()) {
      case GTID -> GtidEvent.of(event);
      case QUERY -> new QueryEvent(event).sql();
      case TABLE_MAP -> assertThat(new TableMap(event).name()).isNotNull();
      case PAYLOAD -> PayloadEvents.forEach(event, inner -> decode(inner, map));
      case ROWS ->
          new RowsEvent(event)
              .changes(map, table, context).stream()
                  .flatMap(change -> Stream.ofNullable(change.after()).flatMap(Arrays::stream))
                  .filter(JsonDiffs.class::isInstance)
                  .forEach(diffs -> ((JsonDiffs) diffs).applyTo("{\"a\": [1]}"));
      default -> {}
    }
  }
}
