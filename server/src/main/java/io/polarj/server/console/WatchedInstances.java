package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.disk.Directories;
import io.polarj.polarctrl.instance.InstanceFormat;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.server.config.Instance;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link WatchedInstance} for {@code db} and for each of PolarCtrl's records. Objects and
 * directories are keyed by name and ID, so an instance inherits nothing from a purged namesake.
 * Thread-safe.
 */
@NullMarked
final class WatchedInstances implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedInstances.class);

  /** The field of the history of {@code db} that has the {@link #cursors}. */
  static final String CURSORS = "instances";

  /** A further instance's encoded record, and the end of its history. */
  record Cursor(String record, String cursor) {}

  private final WatchedInstance.Pool pool;
  private final Supplier<List<InstanceRecord>> records;
  private final Path histories;
  private final WatchedInstance db;
  private Map<String, WatchedInstance> further = Map.of();
  private boolean closed;

  /** How far each history has been copied. Only the thread that calls {@link #copy} uses it. */
  private final Map<WatchedInstance, String> copied = new HashMap<>();

  /** {@code records} asks this host's PolarCtrl, and fails unless that is active. */
  WatchedInstances(WatchedInstance.Pool pool, Supplier<List<InstanceRecord>> records) {
    this.pool = pool;
    this.records = records;
    Path directory = pool.data().resolve("console");
    histories = directory.resolve("instances");
    db = new WatchedInstance(pool, Instance.DEFAULT, directory);
  }

  WatchedInstance db() {
    return db;
  }

  /** Takes {@code NAME} or {@code NAME@ID}. */
  WatchedInstance named(String name) {
    return db.isNamed(name)
        ? db
        : refresh().stream()
            .filter(it -> it.isNamed(name))
            .findAny()
            .orElseThrow(() ->
                new RefusedException(
                    CtrlStatus.NOT_FOUND,
                    "that instance does not exist, or has been purged; see /v1/instances"));
  }

  /** Returns the further instances. The lock keeps an older list from replacing a newer one. */
  synchronized List<WatchedInstance> refresh() {
    return follow(records.get());
  }

  private synchronized List<WatchedInstance> follow(List<InstanceRecord> current) {
    if (closed) {
      throw new StartException("PolarCtrl is stopping");
    }
    Map<String, WatchedInstance> purged = new HashMap<>(further);
    further = new LinkedHashMap<>();
    for (InstanceRecord record : current) {
      String scope = record.scope();
      WatchedInstance instance = purged.remove(scope);
      if (instance == null) {
        instance = new WatchedInstance(pool, Instance.of(record), histories.resolve(scope));
      }
      further.put(scope, instance);
      try {
        instance.follow(Instance.of(record));
      } catch (RuntimeException e) {
        LOG.warn(
            "the console cannot watch instance {}, and will retry: {}",
            record.name(),
            e.toString());
      }
    }
    purged.values().forEach(WatchedInstance::close);
    return List.copyOf(further.values());
  }

  List<Cursor> cursors() {
    return refresh().stream()
        .map(it ->
            new Cursor(InstanceFormat.encode(it.record().orElseThrow()), it.history().cursor()))
        .toList();
  }

  /**
   * Follows the active PolarCtrl. A history that has not grown costs no request.
   *
   * @param ofPool reads the history of {@code db} after a cursor, with the {@link #cursors}
   * @param ofInstance reads the history of a {@code NAME@ID} after a cursor
   */
  void copy(Function<String, JsonNode> ofPool, BiFunction<String, String, JsonNode> ofInstance) {
    JsonNode cursors = merge(db, ofPool).path(CURSORS);
    List<WatchedInstance> instances =
        follow(
            cursors
                .valueStream()
                .map(it -> InstanceFormat.decode(it.path("record").asText()))
                .toList());
    copied.keySet().removeIf(it -> it != db && !instances.contains(it));
    for (int i = 0; i < instances.size(); i++) {
      WatchedInstance instance = instances.get(i);
      if (!cursors.path(i).path("cursor").asText().equals(copied.get(instance))) {
        merge(
            instance, cursor -> ofInstance.apply(instance.record().orElseThrow().scope(), cursor));
        instance.unloadUnlessAwake();
      }
    }
  }

  private JsonNode merge(WatchedInstance instance, Function<String, JsonNode> source) {
    JsonNode answer = source.apply(copied.getOrDefault(instance, ""));
    instance.history().merge(answer);
    copied.put(instance, answer.path("cursor").asText());
    return answer;
  }

  /**
   * Unloads the histories of idle instances, and deletes those of purged ones, even if this host
   * was down at the purge. Call it only after {@link #refresh} or {@link #copy} has succeeded.
   */
  synchronized void freeUnused() {
    further.values().forEach(WatchedInstance::unloadUnlessAwake);
    if (Files.isDirectory(histories)) {
      try (Stream<Path> entries = Files.list(histories)) {
        for (Path entry : entries.toList()) {
          if (!further.containsKey(entry.getFileName().toString())) {
            Directories.delete(entry);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(
            "cannot delete a purged instance's history in " + histories, e);
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    further.values().forEach(WatchedInstance::close);
    db.close();
  }
}
