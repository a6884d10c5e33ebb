package io.polarj.bench.events;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TableDefinition;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The events and their campaigns, without secondary indexes. The seed has no effect. */
@NullMarked
record EventsDataset(int events) implements Dataset {
  private static final List<String> CHANNELS =
      List.of("search", "social", "email", "display", "affiliate", "video");

  private static final TableDefinition CAMPAIGNS =
      new TableDefinition(
          "campaigns",
          "id INT NOT NULL, name VARCHAR(40) NOT NULL, channel VARCHAR(16) NOT NULL,"
              + " budget DECIMAL(12,2) NOT NULL",
          "id",
          List.of());
  private static final TableDefinition EVENTS =
      new TableDefinition("events", EventGenerator.COLUMNS, "id", List.of());

  @Override
  public List<String> tables() {
    return List.of(CAMPAIGNS.name(), EVENTS.name());
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out) throws SQLException {
    endpoint.createDatabase();
    CAMPAIGNS.load(
        endpoint,
        IntStream.rangeClosed(1, EventGenerator.CAMPAIGNS)
            .mapToObj(EventsDataset::campaign)
            .iterator());
    out.println("Loading " + events + " rows into '" + EVENTS.name() + "'...");
    EVENTS.load(
        endpoint,
        LongStream.rangeClosed(1, events).mapToObj(new EventGenerator(events)::row).iterator());
  }

  private static List<@Nullable Object> campaign(int id) {
    BigDecimal budget = BigDecimal.valueOf(100_000L * (1 + id * 37 % 50), 2);
    return Arrays.<@Nullable Object>asList(
        id, "campaign " + id, CHANNELS.get(id % CHANNELS.size()), budget);
  }
}
