package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * The last day of a database, as one PolarCtrl instance knows it. The page and the instances that
 * stand by both read it incrementally, with a cursor. Files are read when first needed.
 * Thread-safe.
 */
final class History {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration DAY = Duration.ofDays(1);

  /** Each part has limits of its own, so that a flood of one kind does not displace a failover. */
  enum Part {
    SAMPLES(Duration.ofHours(1), 720),
    MINUTES(DAY, 1440),
    EVENTS(DAY, 1000),
    REPAIRS(DAY, 1000),
    BACKUPS(DAY, 300),
    DDL(DAY, 1000),
    SLOW(DAY, 500);

    private final Duration maxAge;
    private final int maxRecords;

    Part(Duration maxAge, int maxRecords) {
      this.maxAge = maxAge;
      this.maxRecords = maxRecords;
    }

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path directory;
  private final LongSupplier wallMillis;
  private final Map<Part, Journal> journals = new EnumMap<>(Part.class);

  /** A cursor of another run or instance does not match, and its holder gets everything. */
  private final String cursorPrefix = UUID.randomUUID() + ".";

  private long position;

  /** Records up to this position have been unloaded, and have lost their order of arrival. */
  private long unloadedPosition;

  /** Outlasts {@link #unload}, so that a scrape reads no file. */
  private final Map<Part, Optional<JsonNode>> newest = new EnumMap<>(Part.class);

  History(Path directory, LongSupplier wallMillis) {
    this.directory = directory;
    this.wallMillis = wallMillis;
  }

  private Journal journal(Part part) {
    return journals.computeIfAbsent(
        part,
        _ -> new Journal(directory.resolve(part.label() + ".jsonl"), part.maxAge, part.maxRecords));
  }

  /** Frees the records' memory. A reader that has fallen behind then gets everything again. */
  synchronized void unload() {
    journals.clear();
    unloadedPosition = position;
  }

  /** The cursor of a reader that has all records. */
  synchronized String cursor() {
    return cursorPrefix + position;
  }

  /** See {@link Journal} for the fields that a record needs. */
  synchronized void add(Part part, Object record) {
    newest.remove(part);
    journal(part).add(JSON.valueToTree(record), ++position);
  }

  /** The records that were added since the cursor was returned, and the next cursor. */
  synchronized ObjectNode after(String cursor) {
    String number = cursor.startsWith(cursorPrefix) ? cursor.substring(cursorPrefix.length()) : "";
    long seen = number.matches("\\d{1,18}") ? Long.parseLong(number) : -1;
    long start = seen < unloadedPosition ? -1 : seen;
    long now = wallMillis.getAsLong();
    ObjectNode answer = JSON.createObjectNode().put("cursor", cursor()).put("nowMillis", now);
    for (Part part : Part.values()) {
      ArrayNode records = answer.putArray(part.label());
      if (start < position) {
        journal(part).after(start, now).forEach(json -> records.addRawValue(new RawValue(json)));
      }
    }
    return answer;
  }

  /** Adds what another instance's {@link #after} has returned. */
  void merge(JsonNode other) {
    for (Part part : Part.values()) {
      other.path(part.label()).forEach(record -> add(part, record));
    }
  }

  synchronized Optional<JsonNode> newest(Part part) throws IOException {
    if (!newest.containsKey(part)) {
      List<String> all = journal(part).after(-1, 0);
      newest.put(
          part, all.isEmpty() ? Optional.empty() : Optional.of(JSON.readTree(all.getLast())));
    }
    long oldestMillis = wallMillis.getAsLong() - part.maxAge.toMillis();
    return newest.get(part).filter(record -> record.path("millis").asLong() >= oldestMillis);
  }
}
