package io.polarj.server.console;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A set of JSON objects, bounded in number, in memory and in a file with one per line. Each has a
 * unique {@code key} and its time in {@code millis}, so adding one again has no effect. Old records
 * are only hidden, because the clock that calls them old may be wrong.
 *
 * <p>The file has at most twice the limit of lines. It is not synced, and damaged lines are
 * skipped. While it cannot be written, the records stay in memory. Not thread-safe.
 */
final class Journal {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

  /** Escapes keep a string that was cut inside a surrogate pair encodable. */
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  /** {@code position} orders the records by their arrival; it is 0 for those from the file. */
  private record Entry(long millis, String key, long position, String json) {}

  private final Path file;
  private final Duration maxAge;
  private final int maxRecords;
  private final TreeSet<Entry> entries =
      new TreeSet<>(Comparator.comparingLong(Entry::millis).thenComparing(Entry::key));
  private final Set<String> keys = new HashSet<>();
  private int fileLines;

  /** Whether the file may lack records or end inside a line. */
  private boolean rewriteDue = true;

  private boolean failing;

  Journal(Path file, Duration maxAge, int maxRecords) {
    this.file = file;
    this.maxAge = maxAge;
    this.maxRecords = maxRecords;
    try {
      if (Files.exists(file)) {
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(this::load);
      }
    } catch (IOException e) {
      LOG.warn("the console's history in {} cannot be read and is skipped: {}", file, e.toString());
    }
  }

  private void load(String line) {
    try {
      insert(JSON.readTree(line), 0);
    } catch (JacksonException e) {
      LOG.info("skipping a damaged line of {}: {}", file, e.getOriginalMessage());
    }
  }

  void add(JsonNode record, long position) {
    insert(record, position).ifPresent(this::store);
  }

  /** Returns the entry if it is new and within the limit. */
  private Optional<Entry> insert(JsonNode record, long position) {
    String key = record.path("key").asText();
    if (!keys.add(key)) {
      return Optional.empty();
    }
    Entry entry = new Entry(record.path("millis").asLong(), key, position, line(record));
    entries.add(entry);
    if (entries.size() > maxRecords) {
      keys.remove(entries.removeFirst().key());
    }
    return keys.contains(key) ? Optional.of(entry) : Optional.empty();
  }

  private static String line(JsonNode record) {
    try {
      return JSON.writeValueAsString(record);
    } catch (JacksonException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void store(Entry entry) {
    try {
      if (rewriteDue || fileLines >= 2 * maxRecords) {
        PrivateFiles.createDirectories(file.getParent());
        PrivateFiles.write(
            file, entries.stream().map(each -> each.json() + "\n").collect(Collectors.joining()));
        fileLines = entries.size();
      } else {
        Files.writeString(file, entry.json() + "\n", StandardOpenOption.APPEND);
        fileLines++;
      }
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn(
            "cannot write the console's history to {} ({}); check the free space",
            file,
            e.toString());
      }
      failing = true;
    }
    rewriteDue = failing;
  }

  /** The records that have arrived after the position, the oldest first. */
  List<String> after(long position, long nowMillis) {
    long oldestMillis = nowMillis - maxAge.toMillis();
    return entries.stream()
        .filter(entry -> entry.position() > position && entry.millis() >= oldestMillis)
        .map(Entry::json)
        .toList();
  }
}
